import type { Diagnosis } from '../../report/report.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import { isGeneratedPlan } from '../../rules/grader/planned-runs.ts'
import type { Mistake } from '../../rules/mistakes/mistake.ts'
import { lookalikesName } from '../../rules/scenarios/writes.ts'
import { hasOnlyPlainData, precedesData } from './data-suspects.ts'
import { buildDiagnosis, findMistake } from './diagnose.ts'
import {
  type FailedCheck,
  type FailingRun,
  isStormRule,
  isTrafficRule,
  sortBySize,
  uniqueById,
} from './evaluate.ts'
import { getCheckTally, type Tally } from './tally.ts'

/** The failure that a report leads with, and the mistake that explains it. */
export type FeaturedFailure = FailedCheck & {
  /** A missed goal is blamed on a check, but rerunning that check doesn't reproduce it. */
  kind: 'violation' | 'missed-goal'
  mistake: Mistake | undefined
  /** Set if a replay asked for this failure, so that no earlier one takes the lead. */
  isChosen?: true
}

/** All the runs, and the one counterexample that stands for its check. */
export type Selection = Readonly<{ tally: Tally; failure: FeaturedFailure | undefined }>

/** A larger run often barely shrinks, so it's harder to follow than a small generated one. */
const maxPreferredNodes = 5

/** Such a workload shrinks to a few requests, but they keep their late times. */
const isLongStream = ({ run }: FailingRun): boolean => (run.plan.operations[250]?.at ?? 0) > 20_000

/**
 * Picks the first required check that failed, with traffic rules last, and the smallest of its failing runs that shows a
 * known mistake, or else has plain data, or else the smallest. Small hand-written runs come first, because they were designed
 * to teach. So do checks that fail with plain data, because unusual data distracts from a bug that doesn't need it.
 */
export function selectFailure(tally: Tally): FeaturedFailure | undefined {
  const { grader, missedGoal, fatalRun, witnesses } = tally
  const rivals = listRivalChecks(tally)
  const check = rivals.find((rival) => failsWithPlainData(tally, rival)) ?? rivals[0]
  if (check === undefined)
    return missedGoal && tally.standing !== 'incorrect'
      ? { kind: 'missed-goal', ...missedGoal, mistake: undefined }
      : undefined
  const isGenerated = ({ run }: FailingRun) => isGeneratedPlan(grader, run.trace.plan)
  const failed = getCheckTally(tally, check).failingRuns
  const hasTeachingRun = failed.some((other) => !isGenerated(other) && !triesTimings(other))
  const candidates = hasTeachingRun ? failed.filter((other) => !triesTimings(other)) : failed
  // Lookalike values were chosen to expose a weak digest, and would distract from any other bug.
  const isPreferred = (other: FailingRun) =>
    !isGenerated(other) &&
    other.run.plan.scenario !== lookalikesName &&
    other.run.nodes.length <= maxPreferredNodes &&
    !isLongStream(other)
  const failingRuns = sortBySize(candidates).sort((a, b) => Number(isPreferred(b)) - Number(isPreferred(a)))
  const found = fatalRun ? undefined : findMistake(grader.mistakes, failingRuns, witnesses)
  const failingRun = found?.failure ?? failingRuns.find(isPlain) ?? (failingRuns[0] as FailingRun)
  return { kind: 'violation', check, failingRun, mistake: found?.mistake }
}

/** A run with early requests tries one timing after another. It's small and plain, but wasn't designed to teach. */
const triesTimings = ({ run }: FailingRun) => run.plan.operations.some(({ early }) => early)

const isPlain = ({ run, finding }: FailingRun) => hasOnlyPlainData(run) || precedesData(run, finding)

export function failsWithPlainData(tally: Tally, check: Check): boolean {
  return getCheckTally(tally, check).failingRuns.some(isPlain)
}

/** The failed checks that a report may lead with: a storm, or else those about correctness, or else the traffic rules. */
export function listRivalChecks(tally: Tally): Check[] {
  const { grader } = tally
  const failed = uniqueById(grader.checks)
    .flatMap(({ id }) => grader.checks.filter((part) => part.id === id))
    .filter((check) => !check.isStar && getCheckTally(tally, check).failingRuns.length > 0)
  const broken = failed.filter((check) => !isTrafficRule(check))
  const applicable = broken.filter((check) => !explainNotApplicable(grader, check))
  return [failed.filter(isStormRule), applicable, broken].find(({ length }) => length > 0) ?? failed
}

/** The run that the report shows for a failed check. */
export function getCounterexample({ tally, failure }: Selection, check: Check): FailingRun | undefined {
  return check === failure?.check
    ? failure.failingRun
    : sortBySize(getCheckTally(tally, check).failingRuns)[0]
}

/** The known mistake that explains the leading failure, if there is one. */
export function diagnoseSelection({ tally, failure }: Selection): Diagnosis | undefined {
  if (tally.fatalRun === undefined)
    return failure?.mistake && buildDiagnosis(failure.mistake, failure.failingRun, failure.check)
  const found = findMistake(tally.grader.mistakes, [{ run: tally.fatalRun }], tally.witnesses)
  return found && buildDiagnosis(found.mistake, found.failure)
}
