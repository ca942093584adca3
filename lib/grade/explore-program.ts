import { bundleProgram } from '../sandbox/bundle.ts'
import type { ExploreJob } from './explore.ts'
import { type Exploration, exploreSizes, type Searching, sizesOf, type Wanted } from './explore-sizes.ts'
import { type Graded, type GradeJob, gradeRuns } from './grade.ts'
import { plannedRuns } from './planned-runs.ts'
import type { Diagnosis } from './report.ts'

type Job = GradeJob & Pick<ExploreJob, 'grader' | 'sandbox' | 'signal'>

/** A program that doesn't build has only `graded`; one that nothing breaks has only `explored`. */
export type ExploredProgram = { explored?: Exploration; graded?: Graded }

/** Searches a file's schedules until the job's signal aborts, and grades it on the one that breaks it. */
export async function exploreProgram(
  job: Job,
  wanted: Wanted,
  onProgress: (searching: Searching) => void,
): Promise<ExploredProgram> {
  const { schedules, scenarios } = job.grader
  const bundled = job.bundled ?? (await bundleProgram(job.file))
  if (bundled.kind === 'build-error')
    return { graded: await gradeRuns({ ...job, bundled }, [], { shrinks: false }) }
  const explored = await exploreSizes(
    { ...job, program: bundled.bundle },
    sizesOf(schedules, wanted),
    onProgress,
  )
  if (explored.end.kind !== 'breaks') return { explored }
  const { plan } = explored.end.judgement.run.trace
  const runs = scenarios.filter(({ name }) => name === plan.scenario).map((scenario) => ({ scenario, plan }))
  // "Skipped: no small schedule breaks it" would stand right below the schedule that does.
  const grader = { ...job.grader, checks: job.grader.checks.filter(({ searches }) => !searches) }
  const graded = await gradeRuns({ ...job, grader, bundled }, runs, { shrinks: false })
  const mistakes = await confirmed(graded.report.mistakes, { ...job, bundled })
  return { explored, graded: { ...graded, report: { ...graded.report, mistakes } } }
}

/** Different mistakes can look alike in one tiny run. Where the task's usual runs name any, theirs are the names. */
async function confirmed(named: Diagnosis[], { onEvent: _, ...job }: Job): Promise<Diagnosis[]> {
  const { report } = await gradeRuns(job, plannedRuns(job.grader, job.seed), { shrinks: false })
  if (report.mistakes.length === 0) return named
  return report.mistakes.map((mistake) => named.find(({ slug }) => slug === mistake.slug) ?? mistake)
}
