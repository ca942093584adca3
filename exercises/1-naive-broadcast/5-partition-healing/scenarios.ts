import type { Scenario } from '#checks'
import {
  buildStorageScript,
  broadcastContract as contract,
  fullMeshTopology,
  gridTopology,
  isolateNode,
  lineTopology,
  majoritiesRing,
  partitionOneWay,
  pickRandom,
  type Rng,
  randInt,
  toShuffled,
} from '#scenarios'
import type { Fault } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { searchScenario } from '../../shared-schedules.ts'
import { schedules } from './scenarios/schedules.ts'
import { bothDiverged, diverged, everyNodeWrites } from './scenarios/sometimes.ts'
import { healingPlan, inHalves, inTwo, longTexts, numbersAndATwin, twoWay } from './scenarios/story.ts'

export const script = buildStorageScript(1)

/** The usual cut lasts ten seconds. It begins at any moment, so that no timer of a program meets its end by luck. */
function usual(random: Rng): [from: number, to: number] {
  const from = randInt(random, 1000, 2999)
  return [from, from + 10_000]
}

/**
 * A fifth of all messages between nodes is lost until `to`.
 *
 * The bound of five seconds asks for no luck. Let a program send again whatever is unconfirmed at least once a second,
 * so that without loss a value takes 1.01 s for a hop at the worst, even if nothing is passed on at once.
 * - Complete graph: the loss ends 1 s after the heal. What is not known yet needs one hop from where it was broadcast,
 *   so it is everywhere 2.01 s after the heal.
 * - Grid: the loss ends 3.5 s before the heal, as the last value comes in. From corner to corner there are 8 hops,
 *   8.08 s, which is 4.58 s after the heal. A way that reaches the cut too early and has to wait has, counted from the
 *   heal, at most 3 hops left (the cut runs between two rows).
 * Such a program is refused with probability zero. Had the loss no end, then four tries over each of the two links to
 * a corner would all fail with probability 0.2^8 = 2.6e-6, and one grading has many values and more than one corner.
 */
function fifthLost(to: number): Fault {
  return { kind: 'loss', from: 0, to, probability: 0.2 }
}

const five = Object.keys(lineTopology(5))
const twentyFive = Object.keys(gridTopology(5))

export const scenarios: Scenario[] = [
  singleNodeScenario(script, contract),
  {
    name: 'line-in-two',
    title: 'Five nodes in a line, cut in two for ten seconds; both sides take writes.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan: (random) =>
      healingPlan(random, {
        topology: lineTopology(5),
        acts: [twoWay('halves', ...usual(random), inTwo(five, randInt(random, 2, 3)))],
        writes: 24,
        writesAroundHeal: true,
        values: numbersAndATwin,
      }),
  },
  {
    name: 'complete-in-two',
    title: 'Five nodes, all of them neighbours, cut in two for ten seconds.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan: (random) =>
      healingPlan(random, {
        topology: fullMeshTopology(5),
        acts: [inHalves('halves', ...usual(random), toShuffled(random, five))],
        // So many wait on each side that no list of a few dozen holds them.
        writes: 60,
        writesAroundHeal: true,
      }),
  },
  {
    name: 'grid-in-two',
    title: 'Twenty-five nodes in a square grid, cut in two for ten seconds.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan: (random) =>
      healingPlan(random, {
        topology: gridTopology(5),
        acts: [twoWay('halves', ...usual(random), inTwo(twentyFive, randInt(random, 10, 15)))],
        writes: 24,
      }),
  },
  {
    name: 'one-alone',
    title: 'Five nodes, all of them neighbours; one of them is alone for ten seconds.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan(random) {
      const [alone = '', ...others] = toShuffled(random, five)
      const [from, to] = usual(random)
      const links = isolateNode(five, alone)
      return healingPlan(random, {
        topology: fullMeshTopology(5),
        acts: [{ name: 'isolated', from, to, links, sides: [[alone], others] }],
        writes: 20,
        writesAroundHeal: true,
      })
    },
  },
  {
    name: 'one-way',
    title: 'Five nodes in a line; for ten seconds nothing passes the cut in one direction.',
    seeds: 2,
    coverageGoals: [diverged],
    plan(random) {
      const sides = inTwo(five, randInt(random, 2, 3))
      const [source, target] = random() < 0.5 ? sides : [sides[1], sides[0]]
      const [from, to] = usual(random)
      return healingPlan(random, {
        topology: lineTopology(5),
        acts: [{ name: 'one-way', from, to, links: partitionOneWay(source, target), sides }],
        writes: 20,
        writesAroundHeal: true,
      })
    },
  },
  {
    name: 'three-cuts',
    title:
      'Five nodes in a line; three cuts of three seconds in different places, the last when all has long been quiet.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan(random) {
      const places = toShuffled(random, [1, 2, 3, 4])
      const first = randInt(random, 1000, 2999)
      // Who has taken the second heal for the last one, or works by a timetable, has gone home by the third.
      const begins = [first, first + 4000, first + randInt(random, 20_000, 29_999)]
      return healingPlan(random, {
        topology: lineTopology(5),
        acts: begins.map((from, act) =>
          twoWay(`cut ${act + 1}`, from, from + 3000, inTwo(five, places[act] ?? 2)),
        ),
        writes: 8,
        writesAroundHeal: true,
      })
    },
  },
  {
    name: 'majorities-ring',
    title:
      'Five nodes, all of them neighbours; for ten seconds each sees a majority, and no two the same one.',
    seeds: 2,
    coverageGoals: [everyNodeWrites],
    plan(random) {
      const circle = toShuffled(random, five)
      const [from, to] = usual(random)
      return healingPlan(random, {
        topology: fullMeshTopology(5),
        acts: [{ name: 'majorities', from, to, links: majoritiesRing(circle), sides: inTwo(circle, 2) }],
        writes: 20,
      })
    },
  },
  {
    name: 'cut-from-the-start',
    title: 'Five nodes in a line that are cut in two before anybody has said a word, for two to six seconds.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan: (random) =>
      healingPlan(random, {
        topology: lineTopology(5),
        acts: [twoWay('halves', 0, randInt(random, 2000, 5999), inTwo(five, randInt(random, 1, 4)))],
        writes: 20,
      }),
  },
  {
    name: 'lossy-complete',
    title: 'Five nodes, all of them neighbours, cut in two; and a fifth of all messages is lost besides.',
    seeds: 2,
    coverageGoals: [bothDiverged],
    plan(random) {
      const [from, to] = usual(random)
      return healingPlan(random, {
        topology: fullMeshTopology(5),
        acts: [inHalves('halves', from, to, toShuffled(random, five))],
        writes: 20,
        faults: [fifthLost(to + 1000)],
      })
    },
  },
  {
    name: 'lossy-grid',
    title:
      'Twenty-five nodes in a square grid, cut in two; while clients write, a fifth of all messages is lost.',
    seeds: 1,
    coverageGoals: [bothDiverged],
    plan(random) {
      const [from, to] = usual(random)
      return healingPlan(random, {
        topology: gridTopology(5),
        acts: [twoWay('halves', from, to, inTwo(twentyFive, pickRandom(random, [10, 15])))],
        writes: 16,
        faults: [fifthLost(to - 3500)],
      })
    },
  },
  {
    name: 'long-values',
    title: 'Five nodes in a line, cut in two for ten seconds; each value is a text of a thousand characters.',
    seeds: 1,
    coverageGoals: [bothDiverged],
    plan: (random) =>
      healingPlan(random, {
        topology: lineTopology(5),
        acts: [twoWay('halves', ...usual(random), inTwo(five, randInt(random, 2, 3)))],
        writes: 24,
        values: longTexts,
        lingerMs: 6000,
      }),
  },
  searchScenario(schedules),
]
