import { type Example, type ExampleMetric, fail, type Problem } from '#checks'
import { toLwwKvPlan } from '#demos'
import { definePlans, nodeIds, observeVersions, versionsContract } from '#scenarios'
import { describeStoreChange, describeWrite, getStoreHistory } from '#stores'
import { findStoreWrites } from '#trace'
import { listHeldValues } from '../../../shared/metrics.ts'

const c1 = { client: 'c1', node: 'n1' }
const c2 = { client: 'c2', node: 'n2' }
const write = (value: string[]) => ({ type: 'vv_write', key: 'cart', value, context: {} })

const lostItems: ExampleMetric = {
  heading: 'items lost',
  measure(run) {
    const kept = run.nodes.flatMap((node) => listHeldValues(run, node)).flat()
    return ['milk', 'tea', 'eggs', 'jam'].filter((item) => !kept.includes(item)).join(', ') || 'none'
  },
}

export const example: Example = {
  setup: 'Two clients fill one cart, c1 through n1 and c2 through n2. c2 never reads it.',
  plan: () =>
    definePlans({ contract: versionsContract, observe: observeVersions(['cart']) })({
      nodes: nodeIds(2),
      latency: { kind: 'constant', ms: 10 },
      // Keeps the table's timestamps short.
      epochMs: 10_000,
      requests: [
        { ...c1, at: 500, body: write(['milk']) },
        { ...c2, at: 1000, body: write(['tea']) },
        { ...c1, at: 2900, body: { type: 'vv_read', key: 'cart' } },
        // c1 writes back whatever it read, plus eggs.
        { ...c1, at: 3000, body: write([]), appends: ['eggs'] },
        { ...c2, at: 5000, body: write(['tea', 'jam']) },
      ],
      settleMs: 5100,
      lingerMs: 100,
    }),
  expects: { convergesByEnd: true },
  checks: ['vectors', 'siblings'],
  earlierDesign: 'Last-writer-wins (4.3)',
  metrics: [lostItems],
}

export const problem: Problem = {
  task: '4.3',
  name: 'Keeps a write until a client that has seen it overwrites it',
  expects: { convergesByEnd: true },
  plan: () => toLwwKvPlan(example.plan()),
  *evaluate(run) {
    const [milk, tea] = findStoreWrites(run.index, 'write')
    const discarded = milk && getStoreHistory(run).spansOfEntry(milk.node, milk).at(-1)?.endEvent
    if (!milk || !tea || discarded?.kind !== 'forget') return
    yield fail({
      reason: 'acknowledged-write-lost',
      message: `n1 acknowledged "milk", and later replaced it with "tea" from a client that never saw it. The milk is gone, with no error.`,
      value: milk.entryId,
      steps: [
        describeWrite(milk, ', which acknowledged it'),
        describeWrite(tea, ', without reading the cart'),
        describeStoreChange(run, discarded),
      ],
    })
  },
}
