import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ExploreOptions } from './explore.ts'
import {
  type Exploration,
  type ExplorationProgress,
  exploreSizes,
  listSearchSizes,
  type RequestedSearchSize,
} from './explore-sizes.ts'
import { type GradeOptions, type GradeResult, gradeRuns } from './grade.ts'
import { planRuns } from './planned-runs.ts'
import type { Diagnosis } from './report.ts'

type Job = GradeOptions & Pick<ExploreOptions, 'grader' | 'sandbox' | 'signal'>

/** A program that doesn't build has only `graded`; one that nothing breaks has only `explored`. */
export type ProgramExploration = { exploration?: Exploration; gradeResult?: GradeResult }

/** Searches a file's schedules until the job's signal aborts, and grades it on the one that breaks it. */
export async function exploreProgram(
  job: Job,
  wanted: RequestedSearchSize,
  onProgress: (searching: ExplorationProgress) => void,
): Promise<ProgramExploration> {
  const { schedules, scenarios } = job.grader
  const bundled = job.bundled ?? (await bundleProgram(job.file))
  if (bundled.kind === 'build-error')
    return { gradeResult: await gradeRuns({ ...job, bundled }, [], { shouldShrink: false }) }
  const explored = await exploreSizes(
    { ...job, program: bundled.bundle },
    listSearchSizes(schedules, wanted),
    onProgress,
  )
  if (explored.end.kind !== 'breaks') return { exploration: explored }
  const { plan } = explored.end.evaluation.run.trace
  const runs = scenarios.filter(({ name }) => name === plan.scenario).map((scenario) => ({ scenario, plan }))
  // "Skipped: no small schedule breaks it" would stand right below the schedule that does.
  const grader = {
    ...job.grader,
    checks: job.grader.checks.filter(({ usesScheduleSearch }) => !usesScheduleSearch),
  }
  const graded = await gradeRuns({ ...job, grader, bundled }, runs, { shouldShrink: false })
  const mistakes = await confirmed(graded.report.mistakes, { ...job, bundled })
  return { exploration: explored, gradeResult: { ...graded, report: { ...graded.report, mistakes } } }
}

/** Different mistakes can look alike in one tiny run. Where the task's usual runs name any, theirs are the names. */
async function confirmed(named: Diagnosis[], { onEvent: _, ...job }: Job): Promise<Diagnosis[]> {
  const { report } = await gradeRuns(job, planRuns(job.grader, job.seed), { shouldShrink: false })
  if (report.mistakes.length === 0) return named
  return report.mistakes.map((mistake) => named.find(({ slug }) => slug === mistake.slug) ?? mistake)
}
