import { it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { readTaskText } from '../../../lib/course/track/task-text.ts'
import { meetsTarget } from '../../../lib/theory/minimum-fanout.ts'
import { findMinRounds } from '../../../lib/theory/minimum-rounds.ts'
import { computeExpectedRounds } from '../../support/expected-rounds.ts'
import { expectNumbers } from '../../support/numbers.ts'

// Verifies the explanatory numbers quoted from README.md files. Grading limits are tested with each grader.

const { tasks } = loadTrack()

/** The fraction s of nodes reached by forward-once gossip: s = 1 − e^(−fanout · s). */
function solveReach(fanout: number): number {
  let fraction = 1
  for (let step = 0; step < 1000; step++) fraction = 1 - Math.exp(-fanout * fraction)
  return fraction
}

function exactRounds(nodes: number): number {
  const target = 0.99
  const { delivery } = findMinRounds({ nodes, fanout: 3, target, model: 'forever', loss: 0, crashed: 0 })
  return delivery.byRound.findIndex((reach) => meetsTarget(reach, target))
}

const [push, pull, pushPull] = (['push', 'pull', 'push-pull'] as const).map((mode) =>
  computeExpectedRounds(1000, mode).toFixed(2),
)

const claims: [task: string, claim: string][] = [
  ['2.1', `For K = 2, the solution is ${(100 * solveReach(2)).toFixed(2)}%`],
  ['2.1', `ln n is ${Math.log(25).toFixed(1)} for 25 nodes and ${Math.log(1000).toFixed(1)} for 1,000`],
  [
    '2.2',
    `${exactRounds(25)} rounds for 25 nodes, ${exactRounds(1000)} for 1,000 and ${exactRounds(1_000_000)} for 1,000,000`,
  ],
  ['2.3', `${push} with push, ${pull} with pull, and ${pushPull} with both`],
]

it.each(claims)('task %s has the numbers of: %s', (number, claim) => {
  const task = tasks.find((task) => task.number === number)
  expectNumbers(task ? readTaskText(task) : '', claim)
})
