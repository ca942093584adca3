import { type Example, type ExampleMetric, fail, type Problem, step } from '#checks'
import { broadcastDefaults, broadcastRequest, definePlans, fullMeshTopology, readRequest } from '#scenarios'
import { describeArrival } from '#sets'
import { contract } from './checks.ts'
import { partitionRequest } from './scenarios.ts'

const healAt = 2000

const leaks: ExampleMetric = {
  heading: 'values that crossed before the heal',
  measure(run) {
    const crossed = run
      .events('learn')
      .filter(({ at, node, value }) => at < healAt && value === (node === 'n3' ? 11 : 33))
    return String(new Set(crossed.map(({ value }) => value)).size)
  },
}

export const example: Example = {
  setup: 'The network has no faults. n3 is told to block its peers, and each side takes a write.',
  plan: () =>
    definePlans(broadcastDefaults)({
      contract,
      topology: fullMeshTopology(3),
      requests: [
        partitionRequest(100, 'n3', ['n1', 'n2']),
        broadcastRequest(200, 'n1', 11),
        broadcastRequest(500, 'n3', 33),
        readRequest(1900, 'n3'),
        { at: healAt, node: 'n3', body: { type: 'heal' } },
      ],
      settleMs: 3000,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  checks: ['blocks-outbound', 'blocks-inbound'],
  earlierDesign: 'Blocking only the sends',
  metrics: [leaks],
}

export const problem: Problem = {
  name: 'A node hears nothing from a peer that it has blocked',
  plan: example.plan,
  *evaluate(run) {
    const [block, write, , read] = run.requests('partition', 'broadcast', 'read')
    const leak = run.replicas.learned(11).get('n3')
    if (!block || !write || !read || !leak) return
    yield fail({
      reason: 'partition-leaks',
      message:
        'n3 blocked n1, but still read a value that was then written to n1. ' +
        'A real partition would make that read stale; this test hides it.',
      at: read.invokedAt,
      steps: [
        step.requested(block),
        step.requested(write, 11),
        step.cause(describeArrival(run, leak)),
        step.replied(read),
      ],
    })
  },
}
