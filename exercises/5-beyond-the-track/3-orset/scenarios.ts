import type { Scenario } from '#checks'
import {
  buildReplicaPlan,
  convergeWithinMs,
  evenlySpacedTimes,
  replicaIds as nodes,
  partitionInHalf,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaLossRate,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { PlanDraft, Value } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract } from './bounds.ts'

type Kind = 'add' | 'remove'

const ask = (at: number, node: string, type: Kind, element: Value): TimedRequest => ({
  at,
  node,
  body: { type, element },
})

/** What a node of either side does with an element while they are cut apart, one after the other. */
type Story = { isThere: boolean; steps: ['A' | 'B', Kind][] }

const stories: Story[] = [
  { isThere: true, steps: [['A', 'remove']] },
  {
    isThere: true,
    steps: [
      ['A', 'remove'],
      ['B', 'add'],
    ],
  },
  {
    isThere: true,
    steps: [
      ['B', 'add'],
      ['A', 'remove'],
    ],
  },
  {
    isThere: true,
    steps: [
      ['A', 'remove'],
      ['B', 'remove'],
    ],
  },
  {
    isThere: true,
    steps: [
      ['A', 'remove'],
      ['A', 'add'],
      ['B', 'remove'],
    ],
  },
  {
    isThere: true,
    steps: [
      ['A', 'remove'],
      ['B', 'add'],
      ['B', 'remove'],
    ],
  },
  {
    isThere: false,
    steps: [
      ['A', 'add'],
      ['B', 'add'],
      ['A', 'remove'],
    ],
  },
  {
    isThere: false,
    steps: [
      ['A', 'add'],
      ['A', 'remove'],
    ],
  },
]

const cut = { from: 1000 + convergeWithinMs + 100, to: 1000 + convergeWithinMs + 8100 }
const aheadMs = 60_000

/** Each story twice, once with A on the one side and once on the other, whose clocks are a minute ahead. */
function cutPlan(random: Rng): PlanDraft {
  const order = toShuffled(random, nodes)
  const sides = [order.slice(0, 2), order.slice(2)] as const
  const values = randomDistinctValues(random, 2 * stories.length)
  const requests = [...stories, ...stories].flatMap(({ isThere, steps }, index) => {
    const element = values[index] as number
    const [one, other] = index < stories.length ? sides : [sides[1], sides[0]]
    const at = { A: pickRandom(random, one), B: pickRandom(random, other) }
    // Added on both sides at once, it is there by two additions.
    const addedAt = randInt(random, 50, 900)
    const before = isThere ? [at.A, at.B].map((node) => ask(addedAt, node, 'add', element)) : []
    const meanwhile = steps.map(([who, kind], step) =>
      ask(cut.from + 300 + 2000 * step + randInt(random, 0, 900), at[who], kind, element),
    )
    return [...before, ...meanwhile]
  })
  return buildReplicaPlan(contract, {
    requests,
    lastAt: cut.to,
    faults: [{ kind: 'partition', name: 'halves', ...cut, links: partitionInHalf(order) }],
    skew: Object.fromEntries(sides[0].map((node) => [node, aheadMs])),
  })
}

/** Added, removed, added and removed: so far an element may come, with time for all to hear of it in between. */
const kinds: Kind[] = ['add', 'remove', 'add', 'remove']
const stepMs = convergeWithinMs + 1000

const churn = { from: 100, to: 24_100, everyMs: 500 }

export const scenarios: Scenario[] = [
  {
    name: 'cut',
    title:
      'Five replicas, cut in two for eight seconds; both sides add and remove the same elements, and the clocks of one are a minute ahead.',
    seeds: 2,
    plan: cutPlan,
  },
  {
    name: 'lossy',
    title:
      'Five replicas; 30 elements are added and removed up to four times; a fifth of all messages is lost, others come twice or late.',
    seeds: 2,
    plan(random) {
      const requests = randomDistinctValues(random, 30).flatMap((element, index) => {
        const first = pickRandom(random, nodes)
        // Every other one is added again where it was added before.
        const nodeOf = (step: number) =>
          step === 0 || (step === 2 && index % 2 === 0) ? first : pickRandom(random, nodes)
        return kinds
          .slice(0, 1 + (index % kinds.length))
          .map((kind, step) => ask(50 + step * stepMs + randInt(random, 0, 900), nodeOf(step), kind, element))
      })
      const lastAt = Math.max(...requests.map(({ at }) => at))
      return buildReplicaPlan(contract, {
        requests,
        lastAt,
        loss: replicaLossRate,
        duplicate: 0.1,
        reorder: 0.2,
        reorderMs: 200,
      })
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'churn',
    title: 'Five replicas, five elements; each is removed and at once added again, twice a second.',
    seeds: 1,
    plan(random) {
      const values = randomDistinctValues(random, nodes.length)
      const requests = nodes.flatMap((node, index) => {
        const element = values[index] as number
        const again = evenlySpacedTimes({ ...churn, from: churn.from + churn.everyMs }).flatMap((at) => [
          ask(at + 20 * index, node, 'remove', element),
          ask(at + 20 * index + 1, node, 'add', element),
        ])
        return [ask(churn.from, node, 'add', element), ...again]
      })
      return buildReplicaPlan(contract, { requests, lastAt: churn.to + 100 })
    },
  },
]
