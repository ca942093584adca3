import {
  convergeWithinMs,
  definePlans,
  evenlySpacedTimes,
  generatedSetScenarios,
  type LimitRuns,
  replicaIds as nodes,
  partition,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaDefaults,
  type Scenario,
  toShuffled,
  twoReplicaScenarios,
} from '#scenarios'
import { lateAckScenario } from '../../../shared/late-ack.ts'
import {
  addRequest as add,
  afterDeadline,
  createSetLimitRuns,
  removeRequest as remove,
  toSetRequests,
} from '../../../shared/sets.ts'
import { contract } from './checks.ts'

export const plan = definePlans({ ...replicaDefaults, contract })

const clockSkewMs = 60_000

/** Updates to one element during a partition, in order. Nodes A and B are on opposite sides. */
const conflicts: { startsPresent: boolean; updates: `${'A' | 'B'} ${'add' | 'remove'}`[] }[] = [
  { startsPresent: true, updates: ['A remove'] },
  { startsPresent: true, updates: ['A remove', 'B add'] },
  { startsPresent: true, updates: ['B add', 'A remove'] },
  { startsPresent: true, updates: ['A remove', 'B remove'] },
  { startsPresent: true, updates: ['A remove', 'A add', 'B remove'] },
  { startsPresent: true, updates: ['A remove', 'B add', 'B remove'] },
  { startsPresent: false, updates: ['A add', 'B add', 'A remove'] },
  { startsPresent: false, updates: ['A add', 'A remove'] },
]

export const scenarios: Scenario[] = [
  {
    name: 'partition',
    title:
      "Five replicas, partitioned for 8 s. Both sides update the same elements, and one side's clocks are a minute ahead.",
    // Runs each conflict twice with the sides swapped, because one side's clocks are ahead.
    plan(rng) {
      const from = convergeWithinMs + 1100
      const to = convergeWithinMs + 9100
      const order = toShuffled(rng, nodes)
      const left = order.slice(0, 2)
      const right = order.slice(2)
      const values = randomDistinctValues(rng, 2 * conflicts.length)
      const requests = [...conflicts, ...conflicts].flatMap(({ startsPresent, updates }, index) => {
        const element = values[index] as number
        const isSwapped = index >= conflicts.length
        const a = pickRandom(rng, isSwapped ? right : left)
        const b = pickRandom(rng, isSwapped ? left : right)
        // Adding the element on both sides at once gives it two tags. On the second pass, uninvolved nodes add it.
        const addedAt = randInt(rng, 50, 900)
        const bystanders = [left, right].flatMap(
          (side) => side.find((node) => node !== a && node !== b) ?? [],
        )
        const before = (isSwapped ? bystanders : [a, b]).map((node) => ({
          at: addedAt,
          node,
          body: add(element),
        }))
        const during = updates.map((update, position) => ({
          at: from + 300 + 2000 * position + randInt(rng, 0, 900),
          node: update.startsWith('A') ? a : b,
          body: update.endsWith('add') ? add(element) : remove(element),
        }))
        return startsPresent ? [...before, ...during] : during
      })
      const faults = [partition('halves', from, to, partitionInHalf(order))]
      const skew = Object.fromEntries(left.map((node) => [node, clockSkewMs]))
      return plan({ requests, faults, skew, readAt: afterDeadline(to) })
    },
  },
  {
    name: 'churn',
    title: 'Three replicas, five elements; each is removed and immediately re-added twice a second.',
    plan(rng) {
      const requests = randomDistinctValues(rng, 5).flatMap((element, index) => {
        const node = nodes[index % 3] as string
        const cycles = evenlySpacedTimes({ from: 600, to: 24_100, everyMs: 500 }).flatMap((at) => [
          { at: at + 20 * index, node, body: remove(element) },
          { at: at + 20 * index + 1, node, body: add(element) },
        ])
        return [{ at: 100, node, body: add(element) }, ...cycles]
      })
      return plan({ nodes: nodes.slice(0, 3), requests, readAt: afterDeadline(24_200) })
    },
  },
  ...twoReplicaScenarios('set', ({ nodes, writes }) => plan({ nodes, requests: toSetRequests(writes) })),
  lateAckScenario(({ nodes, writes, faults }) => plan({ nodes, faults, requests: toSetRequests(writes) })),
  ...generatedSetScenarios({
    contract,
    maxNodes: 16,
    canRemove: true,
    clockSkewMs: { min: 0, max: clockSkewMs },
  }),
]

const setLimitRuns = createSetLimitRuns(plan, { canRemove: true })

/** The usual run removes half of its values, and a design without tombstones never sends those to a peer. */
function planAddsOnly(count: number, rng: Rng) {
  const requests = randomDistinctValues(rng, count).map((element, index) => ({
    at: 100 + index,
    node: 'n1',
    body: add(element),
  }))
  return plan({ nodes: nodes.slice(0, 2), requests })
}

export const limitRuns: LimitRuns = {
  ...setLimitRuns,
  values: [setLimitRuns.values, { judgedAs: 'generated', plan: planAddsOnly }],
}
