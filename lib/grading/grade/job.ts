import type { Language } from '../../common/language.ts'
import { getLanguage } from '../../common/language.ts'
import type { Amount } from '../../course/track/limits.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import { type Execution, selectExecution } from '../../rules/grader/execution.ts'
import type { Debrief, PassedPrograms } from '../../rules/grader/lesson.ts'
import type { PlannedRun } from '../../rules/grader/planned-runs.ts'
import { isLimitRun } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Bundle, BundleResult } from '../../runtime/program/bundle.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { uniqueById } from '../evaluate/evaluate.ts'
import type { GradingContext } from '../evaluate/fairness.ts'
import type { MaxCaps } from '../evaluate/heavy-runs.ts'

export type GradeOptions = GradingContext & {
  /** Absolute path of the program. */
  file: string
  /** Whether `file` is the unedited stub. */
  isStub?: boolean
  /** See `Report.passedWith`. */
  passedWith?: string | undefined
  /** See `Report.language`. */
  language?: Language | undefined
  /** A prebuilt bundle to use instead of building `file`. */
  bundled?: BundleResult
  /** Builds `file`, in place of `bundleProgram`. */
  build?: ((file: string) => Promise<BundleResult>) | undefined
  /** How `sandbox` runs the program. By default, this follows from the bundle. */
  execution?: Execution
  /** The same seed gives the same report, apart from its duration. */
  seed: number
  /** A monotonic clock in ms, for the report's duration. */
  now(): number
  onEvent?: (event: GradeEvent) => void
  /** A previously failing plan to run first. Its result is emitted as a `rerun` event. If it still fails, so does the program. */
  rerunPlan?: Plan
  /** Stops shrinking, and the reruns that follow it, and keeps the smallest counterexample found so far. */
  shrinkSignal?: AbortSignal
  /** Awaited between the checks of each run, so that a UI can answer keys. */
  pause?: () => Promise<void>
  /** The most that one run may use. Defaults to `maxCaps`. */
  caps?: MaxCaps
  /** If set, a pass gets a debrief, which may run these programs too. */
  passed?: PassedPrograms
  /** Replays the learner's attack on an earlier task, for the debrief. */
  playRematch?: ((bundle: Bundle) => Promise<Debrief['rematch']>) | undefined
}

/** What every stage of a grading shares. `grader` is adapted to the way that the program runs. */
export type GradingJob = Readonly<
  GradeOptions & {
    bundled: BundleResult
    execution: Execution
    runs: PlannedRun[]
    /** How many generated runs were left out, because the program is slow to simulate. */
    omittedRuns: number
    /** The limits whose runs this kind of program doesn't get. */
    unreachedLimits: Amount[]
    onEvent: (event: GradeEvent) => void
    /** On the clock of `now`. */
    startedAt: number
  }
>

/** The first stage: builds the program, and chooses how it runs. */
export async function buildJob(options: GradeOptions, planned: PlannedRun[]): Promise<GradingJob> {
  const { onEvent = () => {}, build = bundleProgram } = options
  const startedAt = options.now()
  const checks = uniqueById(options.grader.checks).map(({ id, name, isStar }) => ({
    id,
    name,
    required: !isStar,
  }))
  const announcePlan = (runs: number) =>
    onEvent({ kind: 'planned', checks, runs, ...(options.isStub && { isStub: true }) })
  announcePlan(planned.length)
  // A script builds at once, but a first Go build compiles the standard library too.
  const isSlowBuild = options.bundled === undefined && getLanguage(options.file) === 'go'
  if (isSlowBuild) onEvent({ kind: 'stage', stage: 'building' })
  const bundled = options.bundled ?? (await build(options.file))
  const execution = options.execution ?? selectExecution(bundled)
  const isRepeatedShape = ({ scenario, plan }: PlannedRun) =>
    plan.shape !== undefined &&
    planned.find((run) => run.scenario === scenario && run.plan.shape === plan.shape)?.plan !== plan
  const runs = planned.filter((run) => {
    if (run.scenario.limit) return execution.canReach(run.scenario.limit.quantity)
    return !(execution.skipsRepeatedShapes && isRepeatedShape(run))
  })
  if (isSlowBuild) announcePlan(runs.length)
  return {
    ...options,
    unreachedLimits: planned.flatMap((run) => (runs.includes(run) ? [] : (run.scenario.limit ?? []))),
    omittedRuns: planned.filter((run) => !isLimitRun(run) && !runs.includes(run)).length,
    grader: execution.adaptGrader(options.grader),
    runs,
    bundled,
    execution,
    onEvent,
    startedAt,
  }
}
