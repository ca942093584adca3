// What runs next. A grading takes its runs in order, so the only choice is where to stop.

import { isHeavyRun, isLimitRun, type PlannedRun } from '../../rules/grader/planned-runs.ts'
import type { Tally } from '../evaluate/tally.ts'

/** How long to keep looking for a correctness failure in a program that is over budget. */
const maxOverBudgetEvents = 500_000
/** How many heavy runs to sit through while looking for a failure in a program that has no verdict. */
const maxSlowRuns = 3

/** How many of the runs are worth waiting for, given what the earlier ones showed. */
export function getRunLimit(tally: Tally, runs: PlannedRun[]): number {
  if (isFinal(tally)) return 0
  return isDecided(tally) ? getMinRuns(tally, runs) : runs.length
}

/** Each ordinary scenario runs at least once, so that every check gets a result. An incorrect program skips the heavy ones. */
export function getMinRuns({ standing }: Tally, runs: PlannedRun[]): number {
  const scenarios = runs
    .filter((run) => !isLimitRun(run) && !(standing === 'incorrect' && isHeavyRun(run)))
    .map(({ scenario }) => scenario)
  return scenarios.findLastIndex((scenario, index) => scenarios.indexOf(scenario) === index) + 1
}

/** Whether the program is incorrect, and the remaining runs would probably crash or be slow too. */
export function isFinal({ fatalRun, unfinished, standing }: Tally): boolean {
  return fatalRun !== undefined || (standing === 'incorrect' && unfinished.length > 0)
}

/** Whether further seeds are no longer worth running. Being over budget must not hide a correctness failure. */
function isDecided({ standing, events, unfinished }: Tally): boolean {
  if (standing === 'over-budget') return events > maxOverBudgetEvents || unfinished.length > 0
  // Without a verdict, a later seed may still find a failure. Only an oversized message ends a run cheaply.
  const slow = unfinished.filter(
    ({ end }) => end === 'abandoned' || end.kind !== 'capped' || end.cap !== 'message-bytes',
  )
  return standing === 'incorrect' || slow.length > maxSlowRuns
}
