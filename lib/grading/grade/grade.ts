import path from 'node:path'
import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { type BundleResult, bundleProgram, hashBundle } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { type Bundle, readCodeFrame, type SourceLocation } from '../../runtime/sandbox/source-location.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { buildFailedResult, diagnose, type FailingRun } from './evaluate.ts'
import { describeExitContext } from './exit-context.ts'
import { getExitReason } from './exit-reason.ts'
import type { GradeEvent } from './grade-event.ts'
import type { Grader } from './grader.ts'
import { type PlannedRun, planRuns } from './planned-runs.ts'
import type { CheckResult, Diagnosis, Report, Verdict } from './report.ts'
import { rerunAndEvaluate } from './rerun.ts'
import { ResultCollector } from './result-collector.ts'
import { runIdForPlan } from './run-id.ts'
import { runSearchCheck } from './search-check.ts'
import { shrinkFailure } from './shrink.ts'

export type GradeOptions = {
  task: Task
  grader: Grader
  /** The program, as an absolute path. */
  file: string
  /** What there is to run of it, where that is not to be made of the file. */
  bundled?: BundleResult
  /** Varies the dice of all runs; the same seed gives the same report, save its duration. */
  seed: number
  sandbox: ProgramRunner
  /** Milliseconds from any fixed point, for the report's duration. */
  now(): number
  onEvent?: (event: GradeEvent) => void
  /** The plan of a run that somebody has seen, to be run before all others: does it hold now? Its event tells. */
  rerunPlan?: Plan
  /** Ends the making smaller of a failing run when it aborts: the smallest so far is small enough. */
  shrinkSignal?: AbortSignal
}

export type GradeResult = {
  report: Report
  /** The run worth looking at: the smallest that failed, or the grader's showpiece. */
  featuredRun?: Trace | undefined
  /** The runs that failed checks point at, by replay id. */
  failures: { id: string; trace: Trace }[]
}

/** Grades a program against a task. Throws HarnessFailure when the harness, not the program, went wrong. */
export async function grade(job: GradeOptions): Promise<GradeResult> {
  return gradeRuns(job, planRuns(job.grader, job.seed), { shouldShrink: true, shouldSearch: true })
}

/**
 * Grades a program on these runs alone. `shrinks` makes the run that shows the first failure smaller. The runs end
 * after one that failed where `isEnough` says so of the mistakes known by then. `searches` lets a search of
 * schedules follow a pass.
 */
export async function gradeRuns(
  job: GradeOptions,
  runs: PlannedRun[],
  {
    shouldShrink,
    shouldSearch,
    shouldStop,
  }: { shouldShrink: boolean; shouldSearch?: boolean; shouldStop?: (mistakes: Diagnosis[]) => boolean },
): Promise<GradeResult> {
  const { task, grader, file, sandbox, now, rerunPlan, onEvent = () => {} } = job
  const startedAt = now()
  const collector = new ResultCollector(grader, runs)
  onEvent({
    kind: 'planned',
    checks: grader.checks.map(({ id, name, gold }) => ({ id, name, required: gold !== true })),
    runs: runs.length,
  })
  const bundled = job.bundled ?? (await bundleProgram(file))
  if (bundled.kind === 'built') {
    if (rerunPlan !== undefined) onEvent(await rerunAndEvaluate(job, bundled.bundle, rerunPlan))
    const plans = runs.map(({ plan }) => plan)
    let known = 0
    const take = (trace: Trace, index: number) => {
      const failed = collector
        .addRun(trace)
        .map((one) => buildFailedResult(one.check, task.number, one.failingRun))
      onEvent({ kind: 'run', done: index + 1, runs: runs.length, trace, failed })
    }
    const hasEnough = () => {
      if (collector.failedRuns.length === known) return false
      known = collector.failedRuns.length
      return shouldStop?.(diagnose(grader, collector.failedRuns)) === true
    }
    await sandbox.run(bundled.bundle, plans, take, shouldStop && { shouldStop: hasEnough })
    if (shouldShrink) await shrinkFirst(job, bundled.bundle, collector)
  }
  const ended =
    bundled.kind === 'built'
      ? await explainEnd(collector.fatalTrace, bundled.bundle, file)
      : { verdict: 'build-error' as const, problem: bundled.problem.message, ...bundled.problem }
  const judged = collector.results(task.number)
  const isRight = bundled.kind === 'built' && ended === undefined && !judged.some(isFailed)
  const { result, trace: found } =
    (shouldSearch && isRight && (await runSearchCheck(job, bundled.bundle))) || {}
  if (result && found)
    onEvent({ kind: 'run', done: runs.length + 1, runs: runs.length + 1, trace: found, failed: [result] })
  const checks = judged.map((check) => (check.id === result?.id ? result : check))
  const report: Report = {
    task: task.number,
    slug: task.slug,
    file,
    programHash: hashBundle(bundled),
    verdict: ended?.verdict ?? (checks.some(isFailed) ? 'violated' : 'passed'),
    problem: ended?.problem ?? '',
    // Of a file that the learner imports, the sentence alone tells the place.
    ...(ended?.place?.file === file && { line: ended.place.line }),
    ...(ended?.frame !== undefined && { frame: ended.frame }),
    ...(collector.fatalTrace && ended && { endedIn: runOf(task, collector.fatalTrace) }),
    stars: 0,
    ...(shouldSearch && isRight && grader.schedules && { explorable: true }),
    durationMs: Math.round(now() - startedAt),
    checks,
    mistakes: diagnose(grader, collector.failedRuns),
    metrics: collector.metrics,
    ...(collector.measuredRun && { measured: collector.measuredRun }),
  }
  if (report.verdict === 'passed' && grader.takeaways !== undefined) report.takeaways = grader.takeaways
  if (report.verdict === 'passed')
    report.stars = checks.filter((c) => !c.required && c.status === 'passed').length
  if (report.verdict === 'passed' && collector.unmetCoverageGoal !== undefined)
    throw new HarnessFailure(collector.unmetCoverageGoal)
  const exhibit = collector.featuredRun()
  onEvent({ kind: 'done', report, ...(exhibit === undefined ? {} : { featuredRun: exhibit }) })
  return {
    report,
    ...(exhibit === undefined ? {} : { featuredRun: exhibit }),
    failures: [
      ...collector.failures(task.number),
      ...(found ? [{ id: runIdForPlan(task.number, found.plan), trace: found }] : []),
    ],
  }
}

/** What the report shows first is worth being small. */
async function shrinkFirst(job: GradeOptions, program: Bundle, collector: ResultCollector): Promise<void> {
  const first = collector.firstFailure()
  if (first === undefined) return
  const reference = await bundleProgram(solutionFile(job.task))
  if (reference.kind === 'build-error') throw new HarnessFailure(reference.problem.message)
  const { task, grader, sandbox, onEvent = () => {}, shrinkSignal } = job
  const { check } = first
  const onSmaller = (failing: FailingRun) => {
    const failed = buildFailedResult(check, task.number, failing)
    onEvent({ kind: 'shrinking', trace: failing.run.trace, failed })
  }
  const small = await shrinkFailure({
    ...{ grader, sandbox, program, reference: reference.bundle, ...first, onShrink: onSmaller },
    ...(shrinkSignal && { shrinkSignal }),
  })
  collector.replaceFailure(first.check, first.failingRun, small)
}

async function explainEnd(
  fatal: Trace | undefined,
  bundle: Bundle,
  file: string,
): Promise<{ verdict: Verdict; problem: string; place?: SourceLocation; frame?: string } | undefined> {
  const ending = fatal === undefined ? undefined : getExitReason(fatal.end, file)
  if (fatal === undefined || ending === undefined) return undefined
  const stack = 'stack' in fatal.end ? fatal.end.stack : ''
  const place = innermost(stack, bundle)
  if (place === undefined) return ending
  const frame = await readCodeFrame(place)
  return { ...ending, place, ...(frame !== undefined && { frame }) }
}

function runOf({ number }: Task, trace: Trace): NonNullable<Report['endedIn']> {
  const { scenario, seed } = trace.plan
  return {
    scenario,
    seed,
    replay: runIdForPlan(number, trace.plan),
    circumstances: describeExitContext(trace),
  }
}

function innermost(stack: string, bundle: Bundle): SourceLocation | undefined {
  const match = /([^\s()]+):(\d+):(\d+)/.exec(stack)
  // A frame of a file the learner imports is named in the sentence; the frame shows the learner's own file.
  if (match === null || path.basename(bundle.file) !== match[1]) return undefined
  return { file: bundle.file, line: Number(match[2]), column: Number(match[3]) }
}

function isFailed({ status, required }: CheckResult): boolean {
  return status === 'failed' && required
}
