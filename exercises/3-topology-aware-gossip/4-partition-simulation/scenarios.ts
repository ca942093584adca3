import type { Scenario } from '#checks'
import {
  broadcastRequest,
  buildScriptPlan,
  broadcastObserver as observe,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Value } from '#trace'
import { blocks, contract, heals, orderedPlan, split, status } from './scenarios/orders.ts'
import { bothKnewMore } from './scenarios/sometimes.ts'
import { script } from './scenarios/talk.ts'

const five = ['n1', 'n2', 'n3', 'n4', 'n5']

/** Every node is asked for its status at this time. */
function statusOfAll(at: number): TimedRequest[] {
  return five.map((node) => status(at, node))
}

/** A moment after `at`, another for each node: orders do not come everywhere at once. */
function around(random: Rng, at: number): () => number {
  return () => at + randInt(random, 0, 30)
}

/** The node is asked so many times. */
function statusOften(from: number, node: string, times: number, everyMs: number): TimedRequest[] {
  return Array.from({ length: times }, (_, index) => status(from + index * everyMs, node))
}

/** Large numbers that look like nothing else in a message, and at the end one of them as a text. */
function valuesWithTwin(random: Rng, count: number): Value[] {
  const values = randomDistinctValues(random, count - 1).map((value) => value + 1_000_000)
  return [...values, String(values[0])]
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node, and a client that tells it whom to block.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract, observe }),
  },
  {
    name: 'one-blocks-one',
    title: 'One node is told to block another, which is told nothing and goes on talking.',
    seeds: 2,
    plan(random) {
      const [node = '', peer = '', third = ''] = toShuffled(random, five)
      const [first, probe, foreign, mine] = valuesWithTwin(random, 4) as [Value, Value, Value, Value]
      // Everybody knows the first value by now, so nothing is owed to anyone; and no timer falls due at such a moment.
      const from = 4000 + randInt(random, 0, 400) + 0.137
      return orderedPlan([
        ...statusOfAll(50),
        broadcastRequest(100, third, first),
        status(from - 1, node),
        blocks(from, node, [peer]),
        status(from, node),
        broadcastRequest(from, node, probe),
        status(from, node),
        ...statusOften(from + 20, node, 20, 50),
        broadcastRequest(from + 200, peer, foreign),
        broadcastRequest(from + 500, node, mine),
        status(from + 4000, node),
        heals(from + 4000, node),
        ...statusOften(from + 4000, node, 4, 400),
        ...statusOfAll(from + 7200),
        ...readAllNodes(from + 7300, five),
      ])
    },
  },
  {
    name: 'two-groups',
    title: 'Two nodes and three, each told to block all of the other group; both sides take writes.',
    seeds: 2,
    coverageGoals: [bothKnewMore],
    plan(random) {
      const order = toShuffled(random, five)
      const groups = [order.slice(0, 2), order.slice(2)]
      const values = valuesWithTwin(random, 12)
      const from = randInt(random, 1000, 1999)
      const healAt = from + 5000
      const during = values.slice(1, 10).map((value, index) => {
        const side = groups[index % 2] ?? five
        return broadcastRequest(
          from + 100 + index * randInt(random, 60, 180),
          pickRandom(random, side),
          value,
        )
      })
      return orderedPlan([
        broadcastRequest(100, pickRandom(random, five), values[0] as Value),
        ...statusOfAll(500),
        ...split(around(random, from), ...groups),
        ...during,
        ...statusOfAll(from + 60),
        ...statusOfAll(from + 900),
        ...readAllNodes(from + 2000, five),
        // Just before the heal, and just after it.
        broadcastRequest(healAt - 40, pickRandom(random, groups[0] ?? five), values[10] as Value),
        ...statusOfAll(healAt - 1),
        ...five.map((node) => heals(around(random, healAt)(), node)),
        broadcastRequest(healAt + 60, pickRandom(random, five), values[11] as Value),
        ...statusOfAll(healAt + 50),
        ...statusOfAll(healAt + 1500),
        ...readAllNodes(healAt + 3200, five),
        ...statusOfAll(healAt + 3200),
      ])
    },
  },
  {
    name: 'deaf-and-mute',
    title: 'One node is told to block all others; nobody else is told anything.',
    seeds: 2,
    coverageGoals: [bothKnewMore],
    plan(random) {
      const [alone = '', ...others] = toShuffled(random, five)
      const values = valuesWithTwin(random, 8)
      const from = randInt(random, 1000, 1999)
      const during = values
        .slice(1)
        .map((value, index) =>
          broadcastRequest(
            from + 50 + index * randInt(random, 100, 300),
            index % 2 === 0 ? alone : pickRandom(random, others),
            value,
          ),
        )
      return orderedPlan([
        broadcastRequest(100, pickRandom(random, five), values[0] as Value),
        blocks(from, alone, toShuffled(random, others)),
        ...during,
        ...statusOften(from + 20, alone, 20, 150),
        ...statusOfAll(from + 2000),
        heals(from + 4000, alone),
        ...statusOften(from + 4001, alone, 3, 700),
        ...readAllNodes(from + 7200, five),
        ...statusOfAll(from + 7200),
      ])
    },
  },
  {
    name: 'replaced',
    title:
      'One node alone against four; then, with no heal in between, two other groups; then empty lists for some, a heal for the rest.',
    seeds: 2,
    coverageGoals: [bothKnewMore],
    plan(random) {
      const [a = '', b = '', ...others] = toShuffled(random, five)
      const values = valuesWithTwin(random, 10)
      const first = randInt(random, 1000, 1999)
      const second = first + 1200
      const third = second + 4200
      const write = (at: number, node: string, index: number) =>
        broadcastRequest(at, node, values[index] as Value)
      return orderedPlan([
        write(100, pickRandom(random, five), 0),
        ...split(around(random, first), [a], [b, ...others]),
        write(first + 150, a, 1),
        write(first + 250, b, 2),
        write(first + 400, pickRandom(random, others), 3),
        ...statusOfAll(first + 600),
        ...split(around(random, second), [a, b], others),
        write(second + 100, a, 4),
        write(second + 200, pickRandom(random, others), 5),
        write(second + 300, b, 6),
        write(second + 400, pickRandom(random, others), 7),
        ...statusOfAll(second + 50),
        ...statusOfAll(second + 1000),
        ...readAllNodes(second + 4000, five),
        ...five.map((node, index) => {
          const at = around(random, third)()
          return index % 2 === 0 ? blocks(at, node, []) : heals(at, node)
        }),
        write(third - 50, a, 8),
        write(third + 50, pickRandom(random, others), 9),
        ...statusOfAll(third + 40),
        ...statusOfAll(third + 1500),
        ...readAllNodes(third + 3200, five),
        ...statusOfAll(third + 3200),
      ])
    },
  },
  {
    name: 'under-way',
    title:
      'Slow links; everybody is told to block now these and now those, so that orders fall between a request and its answer.',
    seeds: 2,
    plan(random) {
      const values = valuesWithTwin(random, 16)
      const orders = five.flatMap((node) => {
        const others = five.filter((other) => other !== node)
        return Array.from({ length: 9 }, (_, index): TimedRequest[] => {
          const at = 600 + 600 * index + randInt(random, 0, 500)
          const isHeal = random() < 0.25
          const list = toShuffled(random, others).slice(0, randInt(random, 1, 3))
          return [
            isHeal ? heals(at, node) : blocks(at, node, list),
            status(at + 60, node),
            status(at + 100, node),
          ]
        }).flat()
      })
      const healAt = 6600
      return orderedPlan(
        [
          ...statusOfAll(50),
          ...values.map((value, index) =>
            broadcastRequest(200 + 370 * index + randInt(random, 0, 200), pickRandom(random, five), value),
          ),
          ...orders,
          ...five.map((node) => heals(around(random, healAt)(), node)),
          ...statusOfAll(healAt + 40),
          ...statusOfAll(healAt + 1500),
          ...readAllNodes(healAt + 3300, five),
          ...statusOfAll(healAt + 3300),
        ],
        { latency: { kind: 'uniform', min: 40, max: 120 } },
      )
    },
  },
]
