import { diagnoseSelection, selectFailure } from '../evaluate/select-failure.ts'
import type { Tally } from '../evaluate/tally.ts'
import { type PlannedRun, planRuns, toGradingSeed } from '../grader/planned-runs.ts'
import { buildJob, type GradeOptions } from './job.ts'
import type { Judgment } from './judge.ts'
import { runScenarios } from './run-scenarios.ts'

/**
 * Gives a single run the diagnosis that a full grading gives it. Different mistakes look alike in one run, and the
 * grading's other runs can refute them. A report diagnoses a failure before shrinking it, so if the judged run is shrunk,
 * `original` is the run that it came from.
 */
export async function confirmDiagnosis(
  { onEvent: _, ...options }: GradeOptions,
  judgment: Judgment,
  original?: PlannedRun,
): Promise<Judgment> {
  const diagnosis = diagnoseSelection(judgment)
  if (diagnosis === undefined) return judgment
  const { tally, failure } = judgment
  const tallyRuns = async (runs: PlannedRun[]) => runScenarios(await buildJob(options, runs))
  const addWitnesses = async (single: Tally): Promise<Tally> => {
    const { witnesses } = await tallyRuns(planRuns(options.grader, toGradingSeed(diagnosis.seed)))
    return { ...single, witnesses }
  }
  if (tally.fatalRun || failure === undefined) return { ...judgment, tally: await addWitnesses(tally) }
  const unshrunk = original && (await tallyRuns([original]))
  // An edited program may no longer fail the original run.
  const diagnosed = unshrunk && selectFailure(unshrunk)?.check.id === failure.check.id ? unshrunk : tally
  let mistake = selectFailure(diagnosed)?.mistake
  if (mistake?.isRefutedBy) mistake = selectFailure(await addWitnesses(diagnosed))?.mistake
  return { ...judgment, failure: { ...failure, mistake } }
}
