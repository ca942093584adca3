import type { Scenario } from '#checks'
import {
  buildIsolatedPlan,
  nodeIds,
  partitionInHalf,
  pickRandom,
  randInt,
  randomDistinctValues,
  toShuffled,
} from '#scenarios'
import { inFlightWritesScenario } from '../../shared-scenarios.ts'
import { contract, equalWithinMs, observed, skewMs } from './bounds.ts'
import { diverged, seenAhead } from './scenarios/sometimes.ts'
import { asked, keys, skewed, steppedBack, storePlan, writes } from './scenarios/story.ts'
import { entry, merge, read, script, write } from './scenarios/talk.ts'
import { everyHistory, oppositeHistories, orderKeys } from './scenarios/ties.ts'

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node and a client: writes, reads and merges, one after another.',
    seeds: 1,
    plan: () => buildIsolatedPlan([script], { contract, observe: observed(['x']) }, { until: 2000 }),
  },
  {
    name: 'step-back',
    title: 'One node, whose clock is set back between two writes of the same key.',
    seeds: 1,
    plan(random) {
      const told = [
        { ...write('x', 'before'), at: 1000 },
        { ...write('x', 'after'), at: 1500 },
        read('x'),
        write('x', 'after that'),
        read('x'),
        write('y', 'new'),
        merge(['x', entry('ahead', 60, 'n9')]),
        write('x', 'last'),
        read('x'),
      ]
      const stepMs = -randInt(random, 1000, 5000)
      const plan = buildIsolatedPlan([told], { contract, observe: observed(['x', 'y']) }, { until: 2500 })
      return { ...plan, faults: [...plan.faults, { kind: 'clock-step', node: 'n1', at: 1200, stepMs }] }
    },
  },
  {
    name: 'pairs',
    title:
      'Two nodes that are cut apart are given pairs of tied entries, one in this order, the other in that.',
    seeds: 1,
    plan: (random) =>
      buildIsolatedPlan(
        oppositeHistories(random, 'x'),
        { contract, observe: observed(['x']) },
        { until: 2500 },
      ),
  },
  {
    name: 'orders',
    title:
      'Twenty-four nodes that are cut apart are given four updates, each in another order, one of them twice.',
    seeds: 1,
    plan: (random) =>
      buildIsolatedPlan(everyHistory(random), { contract, observe: observed(orderKeys) }, { until: 500 }),
  },
  {
    name: 'three',
    title: 'Three nodes whose clocks disagree by up to four seconds; one of the clocks is set back.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(3)
      const numbers = randomDistinctValues(random, 32)
      const back = steppedBack(random, pickRandom(random, nodes), 2500, numbers.slice(24))
      return storePlan(nodes, {
        requests: [...writes(random, nodes, numbers.slice(0, 24), 100, 4000), ...back.requests],
        faults: [back.fault],
        skew: skewed(random, nodes),
      })
    },
  },
  {
    name: 'behind',
    title:
      'A node whose clock is far behind writes over what it has long seen of another, whose clock is ahead.',
    seeds: 1,
    plan(random) {
      const [fast = '', slow = ''] = toShuffled(random, nodeIds(2))
      const values = randomDistinctValues(random, 2 * keys.length)
      const at = 500 + equalWithinMs + 200
      return storePlan(nodeIds(2), {
        requests: keys.flatMap((key, place) => [
          asked(500, fast, write(key, values[place] ?? 0)),
          asked(at + 10 * place, slow, write(key, values[place + keys.length] ?? 1)),
        ]),
        faults: [{ kind: 'clock-step', node: slow, at: 2000, stepMs: -5000 }],
        skew: { [fast]: skewMs, [slow]: -skewMs },
      })
    },
    coverageGoals: [seenAhead],
  },
  {
    name: 'same-moment',
    title:
      'Four nodes whose clocks agree are written to at the same moment, and given entries with equal ts.',
    seeds: 1,
    plan(random) {
      const nodes = nodeIds(4)
      const [x = 0, y = 0] = randomDistinctValues(random, 2)
      // The entries under the other two keys have equal ts as well, and come from four nodes.
      const tied = toShuffled(random, nodes).map((node, place) =>
        asked(
          600,
          node,
          merge(
            ['', entry([x + place], 60, `n${5 + place}`)],
            ['__proto__', entry({ value: y + place }, 1, `n${9 - place}`)],
          ),
        ),
      )
      const together = nodes.flatMap((node, place) => [
        asked(400, node, write('x', 1000 * (place + 2) + randInt(random, 0, 999))),
        asked(500, node, write('y', `text ${randInt(random, 1000, 9999)} of ${place}`)),
      ])
      return storePlan(nodes, { requests: [...together, ...tied] })
    },
  },
  {
    name: 'halves',
    title: 'Five nodes, their clocks apart, cut in two for five seconds while both sides are written to.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(5)
      const order = toShuffled(random, nodes)
      const from = 1000 + randInt(random, 0, 499)
      const to = from + 5000
      const [one = '', other = ''] = [order[0], order[4]]
      const numbers = randomDistinctValues(random, 30)
      const back = steppedBack(random, pickRandom(random, nodes), from + 2000, numbers.slice(22))
      // Under each key of these somebody writes last, in the cut, on this side or on that.
      const late = toShuffled(random, ['x', 'y']).map((key, place) =>
        asked(
          to - 200 + place,
          place === 0 ? one : other,
          merge([key, entry(numbers[20 + place] ?? 0, 60, 'n9')]),
        ),
      )
      return storePlan(nodes, {
        requests: [...writes(random, nodes, numbers.slice(0, 20), 100, to - 500), ...back.requests, ...late],
        faults: [back.fault, { kind: 'partition', name: 'halves', from, to, links: partitionInHalf(order) }],
        skew: skewed(random, nodes),
      })
    },
    coverageGoals: [diverged],
  },
  {
    name: 'lossy',
    title: 'Five nodes, their clocks apart; a fifth of all messages is lost, some are doubled or overtaken.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(5)
      const numbers = randomDistinctValues(random, 32)
      const back = steppedBack(random, pickRandom(random, nodes), 1500, numbers.slice(24))
      return storePlan(nodes, {
        requests: [...writes(random, nodes, numbers.slice(0, 24), 100, 3000), ...back.requests],
        faults: [back.fault],
        skew: skewed(random, nodes),
        isRough: true,
      })
    },
  },
  inFlightWritesScenario(({ nodes, writes, keys }) => {
    const requests = writes.map(({ at, node, key, value }) => asked(at, node, write(key, value)))
    return storePlan(nodes, { requests, watched: keys })
  }),
]
