import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { ExploreOptions } from '../explore/explore.ts'
import {
  type Exploration,
  type ExplorationProgress,
  exploreSizes,
  listSearchSizes,
  type RequestedSearchSize,
} from '../explore/explore-sizes.ts'
import { selectExecution } from '../grader/execution.ts'
import { planRuns } from '../grader/planned-runs.ts'
import type { Diagnosis } from '../report/report.ts'
import { addSourceLines } from './amend-result.ts'
import { gradeRuns } from './grade.ts'
import type { GradeOptions } from './job.ts'
import { amendReport, type GradeResult } from './result.ts'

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
  if (bundled.kind === 'build-error') return { gradeResult: await gradeRuns({ ...options, bundled }, []) }
  const exploration = await exploreSizes(
    { ...options, grader: selectExecution(bundled).adaptGrader(options.grader), program: bundled.bundle },
    listSearchSizes(schedules, requestedSize),
    onProgress,
  )
  if (exploration.end.kind !== 'counterexample') return { exploration }
  const { plan } = exploration.end.evaluation.run.trace
  const runs = scenarios.filter(({ name }) => name === plan.scenario).map((scenario) => ({ scenario, plan }))
  const graded = await gradeRuns({ ...options, bundled }, runs)
  const mistakes = await confirmDiagnoses(graded.report.mistakes, { ...options, bundled })
  return { exploration, gradeResult: await addSourceLines(options, amendReport(graded, { mistakes })) }
}

/** Different mistakes can look alike in one tiny run, so prefer the diagnoses from the task's regular scenarios. */
async function confirmDiagnoses(
  diagnoses: Diagnosis[],
  { onEvent: _, ...options }: ExploreProgramOptions,
): Promise<Diagnosis[]> {
  const { report } = await gradeRuns(options, planRuns(options.grader, options.seed))
  if (report.mistakes.length === 0) return diagnoses
  return report.mistakes.map((mistake) => diagnoses.find(({ slug }) => slug === mistake.slug) ?? mistake)
}
