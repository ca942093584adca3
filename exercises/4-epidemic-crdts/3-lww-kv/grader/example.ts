import { type Example, fail, type Problem, step } from '#checks'
import {
  definePlans,
  elementsObserver,
  nodeIds,
  type PlanSetup,
  partition,
  partitionInHalf,
} from '#scenarios'
import { finalRead, readResult } from '../../../shared/metrics.ts'
import { baseWorkload } from '../../../shared/sets.ts'
import { observeKeys } from '../../../shared/stores.ts'
import { contract } from './scenarios.ts'

/** Blue is written after red, but the slow clock gives it an earlier timestamp. Pink is written after n2 has seen red. */
const writes = [
  { at: 500, node: 'n1', value: 'red' },
  { at: 1500, node: 'n2', value: 'blue' },
  { at: 4000, node: 'n2', value: 'pink' },
]

const cluster: PlanSetup = {
  nodes: nodeIds(2),
  latency: { kind: 'constant', ms: 10 },
  epochMs: 10_000,
  skew: { n2: -5000 },
  faults: [partition('halves', 100, 2000, partitionInHalf(nodeIds(2)))],
  settleMs: 5100,
  lingerMs: 100,
}

export const example: Example = {
  setup: "Three writes to one key. n1's clock starts at 10 s, and n2's is 5 s behind.",

  plan: () =>
    definePlans({ ...cluster, contract })({
      observe: observeKeys('kv_read', ['color']),
      requests: writes.map(({ at, node, value }) => ({
        at,
        node,
        body: { type: 'write', key: 'color', value },
      })),
    }),
  expects: { convergesByEnd: true },
  checks: ['writes-win'],
  earlierDesign: 'G-Set (4.1)',
  metrics: [readResult('a read at 3,900 ms', 3900), { ...finalRead, heading: 'a read at the end' }],
}

export const problem: Problem = {
  task: '4.1',
  replicas: { kind: 'value-set', workload: baseWorkload },
  name: 'A read returns only the latest value',
  plan: () =>
    definePlans({ ...cluster, contract: { add: { element: 'value' }, read: {} } })({
      observe: elementsObserver,
      requests: writes.map(({ at, node, value }) => ({ at, node, body: { type: 'add', element: value } })),
    }),
  *evaluate(run) {
    const read = run.requests('read').at(-1)
    const elements = read?.reply?.body.elements
    if (!read || !Array.isArray(elements) || elements.length < 3) return
    yield fail({
      reason: 'keeps-old-value',
      message:
        'Clients added "red", "blue" and then "pink". ' +
        `${read.node} returned all three, and nothing in the set says which one is current.`,
      value: 'red',
      steps: [...run.requests('add').map((add) => step.requested(add)), step.replied(read)],
    })
  },
}
