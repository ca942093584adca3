import { type Example, fail, format, type Problem, step } from '#checks'
import {
  broadcastContract,
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  fullMeshTopology,
  nodeIds,
} from '#scenarios'
import { messagesUntil, nodesReached } from '../../../shared/metrics.ts'
import { contract } from './scenarios.ts'

export const example: Example = {
  setup: 'One value, and nine nodes that can all reach each other. No message is lost.',
  solutionNote: 'A node forwards a new value once, to 2 random peers.',
  plan: () =>
    definePlans({ ...broadcastDefaults, contract })({
      nodes: nodeIds(9),
      requests: [broadcastRequest(100, 'n1', 42)],
    }),
  checks: ['forward-once'],
  table: { countsCopies: true, messages: 'values' },
  earlierDesign: 'Gossip in rounds (1.3)',
  metrics: [nodesReached, messagesUntil('messages in 1 s', 1100)],
}

export const problem: Problem = {
  task: '1.3',
  name: 'Stops sending once every node has the value',
  plan: () => ({ ...example.plan(), contract: broadcastContract, topology: fullMeshTopology(9) }),
  *evaluate(run) {
    const last = run.events('learn').at(-1)
    const sent = run.messages({ since: run.requests('broadcast')[0]?.invokedAt ?? 0 })
    const later = sent.filter(({ event }) => last && event.at > last.at)
    const final = later.at(-1)?.event
    if (!last || !final || later.length < run.nodes.length) return
    yield fail({
      reason: 'keeps-sending',
      message:
        `In ${format.duration(run.endsAt)}, the nodes sent ${sent.length} messages to spread one value to ${run.nodes.length} nodes, ` +
        `and ${later.length} of those after every node had it.`,
      value: 42,
      counted: { noun: 'message', messages: sent },
      steps: [
        step.event(last, `${last.node} was the last node to get 42.`, 42),
        step.event(final, `${final.src} was still sending.`),
      ],
    })
  },
}
