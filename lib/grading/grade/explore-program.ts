import { selectExecution } from '../../rules/grader/execution.ts'
import type { PlannedRun } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { ExploreOptions } from '../explore/explore.ts'
import {
  type Exploration,
  type ExplorationProgress,
  exploreSizes,
  listSearchSizes,
  type RequestedSearchSize,
} from '../explore/explore-sizes.ts'
import { buildJob, type GradeOptions } from './job.ts'
import { reportJudgment } from './report-judgment.ts'
import { finishGrading, type GradeResult } from './result.ts'
import { runScenarios } from './run-scenarios.ts'
import { decideVerdict } from './verdict.ts'

type ExploreProgramOptions = GradeOptions & Pick<ExploreOptions, 'grader' | 'sandbox' | 'signal'>

/** A build error gives only `gradeResult`. A search without a counterexample gives only `exploration`. */
export type ProgramExploration = { exploration?: Exploration; gradeResult?: GradeResult }

/** Searches a program's schedules until the signal aborts, and grades it on the counterexample if there is one. */
export async function exploreProgram(
  options: ExploreProgramOptions,
  requestedSize: RequestedSearchSize,
  onProgress: (progress: ExplorationProgress) => void,
): Promise<ProgramExploration> {
  const { schedules, scenarios } = options.grader
  const bundled = options.bundled ?? (await bundleProgram(options.file))
  const reportRuns = async (runs: PlannedRun[]) => {
    const job = await buildJob({ ...options, bundled }, runs)
    // The exploration lists the counterexample's schedule, so the report must show that same run.
    const reportOptions = { singleRun: { grader: options.grader }, shrinks: false }
    return finishGrading(
      job,
      await reportJudgment(job, await decideVerdict(job, await runScenarios(job)), reportOptions),
    )
  }
  if (bundled.kind === 'build-error') return { gradeResult: await reportRuns([]) }
  const exploration = await exploreSizes(
    { ...options, grader: selectExecution(bundled).adaptGrader(options.grader), program: bundled.bundle },
    listSearchSizes(schedules, requestedSize),
    onProgress,
  )
  if (exploration.end.kind !== 'counterexample') return { exploration }
  const { plan } = exploration.end.evaluation.run.trace
  const runs = scenarios.filter(({ name }) => name === plan.scenario).map((scenario) => ({ scenario, plan }))
  return { exploration, gradeResult: await reportRuns(runs) }
}
