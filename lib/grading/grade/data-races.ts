// The stages for `grade --race`. The check comes before the simulation, so that no pass is announced and then withdrawn.

import { UserError } from '../../common/user-error.ts'
import { toTestSettings } from '../../maelstrom/settings.ts'
import { describeRaceCheck, explainDataRace } from '../../report/data-race.ts'
import type { RaceCheck } from '../../report/report.ts'
import type { DataRace } from '../../simulator/trace/event.ts'
import type { GradingJob } from './job.ts'
import { judgeTally } from './judge.ts'
import { amendReport, buildGradeResult, type GradeResult } from './result.ts'
import { runScenarios } from './run-scenarios.ts'

/** A node that exits on a request that the task adds gets the original exercise's requests instead. */
export async function checkRaces(job: GradingJob): Promise<RaceCheck | undefined> {
  const { raceChecker, bundled, grader, runs, seed, onEvent } = job
  if (raceChecker === undefined || bundled.kind !== 'built') return undefined
  onEvent({ kind: 'stage', stage: 'checking-races' })
  const plans = runs.map(({ plan }) => job.execution.adaptPlan(plan))
  const { listRacePlans } = await import('../../maelstrom/race-check.ts')
  const original = grader.original && toTestSettings({ ...grader.original.test, seed })
  return raceChecker([plans, ...(original ? listRacePlans(original) : [])])
}

/** A race leads the report, as a crash does. The checks still get their results from the simulation. */
export async function reportRace(job: GradingJob, race: DataRace): Promise<GradeResult> {
  job.onEvent({ kind: 'verdict', verdict: 'threw' })
  const tally = await runScenarios(job)
  const judgment = await judgeTally({ ...job, onEvent: () => {} }, tally)
  const fatalError = explainDataRace(race, job.file)
  const result = buildGradeResult(job, { ...judgment, verdict: { verdict: 'threw' }, fatalError })
  return amendReport(result, { mistakes: [] })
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
