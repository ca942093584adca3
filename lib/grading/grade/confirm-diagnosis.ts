import type { Grader } from '../../rules/grader/grader.ts'
import { type PlannedRun, planRuns } from '../../rules/grader/planned-runs.ts'
import { toGradingSeed } from '../../rules/scenarios/run-seeds.ts'
import { diagnoseSelection, selectFailure } from '../evaluate/select-failure.ts'
import type { Tally } from '../evaluate/tally.ts'
import { buildJob, type GradingJob } from './job.ts'
import { runScenarios } from './run-scenarios.ts'
import type { Judgment } from './verdict.ts'

export type SingleRun = {
  /** The task's grader, before it was adapted to the program or restricted to the run. */
  grader: Grader
  /** If the run is shrunk, the run that it came from. A grading diagnoses a failure before shrinking it. */
  original?: PlannedRun | undefined
}

/**
 * Chooses the mistake for a single run as a full grading would. Different mistakes look alike in one run, and the
 * grading's other runs can refute them.
 */
export async function confirmDiagnosis(
  job: GradingJob,
  judgment: Judgment,
  singleRun: SingleRun,
): Promise<Judgment> {
  const diagnosis = diagnoseSelection(judgment)
  if (diagnosis === undefined) return judgment
  const { tally, failure } = judgment
  const withWitnesses = (single: Tally) => addWitnesses(job, single, singleRun, diagnosis.seed)
  if (tally.fatalRun || failure === undefined) return { ...judgment, tally: await withWitnesses(tally) }
  const unshrunk = singleRun.original && (await tallyRuns(job, singleRun, [singleRun.original]))
  // An edited program may no longer fail the original run.
  const diagnosed = unshrunk && selectFailure(unshrunk)?.check.id === failure.check.id ? unshrunk : tally
  if (selectFailure(diagnosed)?.check.id !== failure.check.id) return judgment
  let mistake = selectFailure(diagnosed)?.mistake
  if (mistake?.isRefutedBy) mistake = selectFailure(await withWitnesses(diagnosed))?.mistake
  return { ...judgment, failure: { ...failure, mistake } }
}

/** Gives a single run's tally the witnesses of the full grading that has a run with this seed. */
export async function addWitnesses(
  job: GradingJob,
  tally: Tally,
  singleRun: SingleRun,
  runSeed: number,
): Promise<Tally> {
  const { witnesses } = await tallyRuns(job, singleRun, planRuns(singleRun.grader, toGradingSeed(runSeed)))
  return { ...tally, witnesses }
}

async function tallyRuns(job: GradingJob, { grader }: SingleRun, runs: PlannedRun[]): Promise<Tally> {
  return runScenarios(await buildJob({ ...job, grader, onEvent: () => {} }, runs))
}
