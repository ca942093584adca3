// A grading selects and shrinks a run by the first check that failed. An earlier violation that survives shrinking is
// usually its cause, so the report leads with that one.

import { findMistake } from '../evaluate/diagnose.ts'
import {
  evaluateRun,
  type FailedCheck,
  isTrafficRule,
  listViolations,
  sortViolations,
} from '../evaluate/evaluate.ts'
import { keepIfFair } from '../evaluate/fairness.ts'
import { type FeaturedFailure, listRivalChecks } from '../evaluate/select-failure.ts'
import { getCheckTally } from '../evaluate/tally.ts'
import { addWitnesses, type SingleRun } from './confirm-diagnosis.ts'
import type { GradingJob } from './job.ts'
import type { Judgment } from './verdict.ts'

/** The featured run's earliest violation and its mistake, unless the judgment already leads with it. */
export async function findEarlierFailure(
  job: GradingJob,
  judgment: Judgment,
  singleRun: SingleRun | undefined,
): Promise<FeaturedFailure | undefined> {
  const { tally, failure } = judgment
  if (failure?.kind !== 'violation' || tally.fatalRun || isTrafficRule(failure.check)) return undefined
  if (failure.isChosen) return undefined
  const earlier = await findEarlierViolation(job, judgment, failure)
  if (earlier === undefined) return undefined
  const { failingRun } = earlier
  const diagnose = ({ witnesses } = tally) =>
    findMistake(tally.grader.mistakes, [failingRun], witnesses)?.mistake
  let mistake = diagnose()
  if (singleRun && mistake?.isRefutedBy)
    mistake = diagnose(await addWitnesses(job, tally, singleRun, failingRun.run.plan.seed))
  return { kind: 'violation', ...earlier, mistake }
}

/** Only a check that has already failed can take the lead, because shrinking must not change a check's result. */
async function findEarlierViolation(
  job: GradingJob,
  { tally }: Judgment,
  { check: leading, failingRun: { run, finding } }: FailedCheck,
): Promise<FailedCheck | undefined> {
  const rivals = listRivalChecks(tally)
  const selectEarlier = ([first]: FailedCheck[]) =>
    first && first.failingRun.finding.at < finding.at ? first : undefined
  const judged = rivals.flatMap((check) =>
    getCheckTally(tally, check).failingRuns.flatMap((failingRun) =>
      failingRun.run === run ? { check, failingRun } : [],
    ),
  )
  if (judged.length > 0) return selectEarlier(sortViolations(judged))
  // The run was shrunk, so only the leading check has seen it.
  const checks = rivals.filter((check) => check === leading || !check.modes.includes('no-shrink'))
  if (checks.length === 1) return undefined
  const grader = { ...job.grader, checks: job.grader.checks.filter((check) => checks.includes(check)) }
  const evaluation = evaluateRun(grader, run)
  const earlier = selectEarlier(listViolations(evaluation))
  return earlier && (await keepIfFair({ ...job, grader }, evaluation)) && earlier
}
