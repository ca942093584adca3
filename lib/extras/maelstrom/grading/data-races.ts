import { UserError } from '../../../common/user-error.ts'
import { createTally } from '../../../grading/evaluate/tally.ts'
import { grade } from '../../../grading/grade/grade.ts'
import { buildJob, type GradeOptions, type GradingJob } from '../../../grading/grade/job.ts'
import {
  amendReport,
  buildGradeResult,
  finishGrading,
  type GradeResult,
} from '../../../grading/grade/result.ts'
import { explainDataRace } from '../../../report/data-race.ts'
import { integersOnly } from '../../../rules/grader/execution.ts'
import type { Grader } from '../../../rules/grader/grader.ts'
import { isLimitRun, planRuns } from '../../../rules/grader/planned-runs.ts'
import type { DataRace } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { listRacePlans, type RaceChecker } from '../workloads/race-check.ts'
import { describeRaceCheck, type RaceCheck } from '../workloads/race-outcome.ts'
import { toTestSettings } from '../workloads/settings.ts'

/** `grade` for `--race`. The check comes before the simulation, so that no pass is announced and then withdrawn. */
export async function gradeWithRaceCheck(
  raceChecker: RaceChecker,
  options: GradeOptions,
  beforeDebrief?: (result: GradeResult) => void,
): Promise<GradeResult> {
  const job = await buildJob(options, planRuns(options.grader, options.seed))
  const simulation: GradeOptions = {
    ...options,
    bundled: job.bundled,
    onEvent(event) {
      // This job announces its own start and end, which include the check.
      if (event.kind !== 'planned' && event.kind !== 'done') job.onEvent(event)
    },
  }
  if (job.bundled.kind === 'build-error') return finishGrading(job, await grade(simulation))
  job.onEvent({ kind: 'stage', stage: 'checking-races' })
  const check = await raceChecker(listRaceWorkloads(options.grader, options.seed))
  if (check.kind === 'race') return finishGrading(job, reportRace(job, check.race))
  const result = await grade(simulation, (pass) => beforeDebrief?.(addRaceCheck(pass, check)))
  return finishGrading(job, addRaceCheck(result, check))
}

/** A node that exits on a request that the task adds gets the original exercise's requests instead. */
export function listRaceWorkloads(grader: Grader, seed: number): Plan[][] {
  const runs = planRuns(grader, seed).filter((run) => !isLimitRun(run))
  const plans = runs.map(({ plan }) => integersOnly.adaptPlan(plan))
  const original = grader.original && toTestSettings({ ...grader.original.test, seed })
  return [plans, ...(original ? listRacePlans(original) : [])]
}

/** A race ends a grading, as a crash does. Simulating a Go node can take a minute, and couldn't change the verdict. */
function reportRace(job: GradingJob, race: DataRace): GradeResult {
  const fatalError = explainDataRace(race, job.file)
  const verdict = { verdict: fatalError.verdict }
  job.onEvent({ kind: 'verdict', ...verdict })
  const tally = createTally(job.grader, job.runs)
  const unsimulated = { ...job, omittedRuns: 0, unreachedLimits: [] }
  return buildGradeResult(unsimulated, { tally, failure: undefined, verdict, fatalError })
}

/** Throws a UserError instead of a pass if the check didn't finish, because the user asked for both. */
function addRaceCheck(result: GradeResult, check: Exclude<RaceCheck, { kind: 'race' }>): GradeResult {
  const { verdict, notes = [] } = result.report
  const message = describeRaceCheck(check)
  if (check.kind === 'unfinished' && verdict === 'passed')
    throw new UserError('races-unchecked', `No verdict. ${message} Without --race, the program passes.`, 3)
  return amendReport(result, {
    notes: [...notes, { id: check.kind === 'no-race' ? 'no-race' : 'races-unchecked', message }],
  })
}
