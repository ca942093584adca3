// The stages for `grade --race`. The check comes before the simulation, so that no pass is announced and then withdrawn.

import { UserError } from '../../common/user-error.ts'
import { toTestSettings } from '../../extras/maelstrom/workloads/settings.ts'
import { describeRaceCheck, explainDataRace } from '../../report/data-race.ts'
import type { RaceCheck } from '../../report/report.ts'
import type { DataRace } from '../../simulator/trace/event.ts'
import { createTally } from '../evaluate/tally.ts'
import type { GradingJob } from './job.ts'
import { amendReport, buildGradeResult, type GradeResult } from './result.ts'

/** A node that exits on a request that the task adds gets the original exercise's requests instead. */
export async function checkRaces(job: GradingJob): Promise<RaceCheck | undefined> {
  const { raceChecker, bundled, grader, runs, seed, onEvent } = job
  if (raceChecker === undefined || bundled.kind !== 'built') return undefined
  onEvent({ kind: 'stage', stage: 'checking-races' })
  const plans = runs.map(({ plan }) => job.execution.adaptPlan(plan))
  const { listRacePlans } = await import('../../extras/maelstrom/workloads/race-check.ts')
  const original = grader.original && toTestSettings({ ...grader.original.test, seed })
  return raceChecker([plans, ...(original ? listRacePlans(original) : [])])
}

/** A race ends a grading, as a crash does. Simulating a Go node can take a minute, and couldn't change the verdict. */
export function reportRace(job: GradingJob, race: DataRace): GradeResult {
  const fatalError = explainDataRace(race, job.file)
  const verdict = { verdict: fatalError.verdict }
  job.onEvent({ kind: 'verdict', ...verdict })
  const tally = createTally(job.grader, job.runs)
  const unsimulated = { ...job, omittedRuns: 0, unreachedLimits: [] }
  return buildGradeResult(unsimulated, { tally, failure: undefined, verdict, fatalError })
}

/** Throws a UserError instead of a pass if the check didn't finish, because the user asked for both. */
export function addRaceCheck(
  result: GradeResult,
  check: Exclude<RaceCheck, { kind: 'race' }> | undefined,
): GradeResult {
  if (check === undefined) return result
  const { verdict, notes = [] } = result.report
  const message = describeRaceCheck(check)
  if (check.kind === 'unfinished' && verdict === 'passed')
    throw new UserError('races-unchecked', `No verdict. ${message} Without --race, the program passes.`, 3)
  return amendReport(result, {
    notes: [...notes, { id: check.kind === 'no-race' ? 'no-race' : 'races-unchecked', message }],
  })
}
