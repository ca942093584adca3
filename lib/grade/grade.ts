import path from 'node:path'
import { HarnessFailure } from '../protocol/harness-failure.ts'
import { type Bundled, bundleProgram, hashOf } from '../sandbox/bundle.ts'
import { type Bundle, frameAt, type Place } from '../sandbox/place.ts'
import type { Runner } from '../sandbox/sandbox.ts'
import type { Plan } from '../trace/plan.ts'
import type { Trace } from '../trace/trace.ts'
import { solutionFile } from '../track/solutions.ts'
import type { Task } from '../track/task.ts'
import { circumstancesOf } from './circumstances.ts'
import { Collector } from './collector.ts'
import { endingOf } from './ending.ts'
import type { Grader } from './grader.ts'
import { diagnose, type Failing, failedResult } from './judge.ts'
import { type PlannedRun, plannedRuns } from './planned-runs.ts'
import type { GradeEvent } from './progress.ts'
import type { CheckResult, Diagnosis, Report, Verdict } from './report.ts'
import { runAgain } from './run-again.ts'
import { idOfRun } from './run-id.ts'
import { searchCheck } from './search-check.ts'
import { shrink } from './shrink.ts'

export type GradeJob = {
  task: Task
  grader: Grader
  /** The program, as an absolute path. */
  file: string
  /** What there is to run of it, where that is not to be made of the file. */
  bundled?: Bundled
  /** Varies the dice of all runs; the same seed gives the same report, save its duration. */
  seed: number
  sandbox: Runner
  /** Milliseconds from any fixed point, for the report's duration. */
  now(): number
  onEvent?: (event: GradeEvent) => void
  /** The plan of a run that somebody has seen, to be run before all others: does it hold now? Its event tells. */
  again?: Plan
  /** Ends the making smaller of a failing run when it aborts: the smallest so far is small enough. */
  smallEnough?: AbortSignal
}

export type Graded = {
  report: Report
  /** The run worth looking at: the smallest that failed, or the grader's showpiece. */
  exhibit?: Trace | undefined
  /** The runs that failed checks point at, by replay id. */
  failures: { id: string; trace: Trace }[]
}

/** Grades a program against a task. Throws HarnessFailure when the harness, not the program, went wrong. */
export async function grade(job: GradeJob): Promise<Graded> {
  return gradeRuns(job, plannedRuns(job.grader, job.seed), { shrinks: true, searches: true })
}

/**
 * Grades a program on these runs alone. `shrinks` makes the run that shows the first failure smaller. The runs end
 * after one that failed where `isEnough` says so of the mistakes known by then. `searches` lets a search of
 * schedules follow a pass.
 */
export async function gradeRuns(
  job: GradeJob,
  runs: PlannedRun[],
  {
    shrinks,
    searches,
    isEnough,
  }: { shrinks: boolean; searches?: boolean; isEnough?: (mistakes: Diagnosis[]) => boolean },
): Promise<Graded> {
  const { task, grader, file, sandbox, now, again, onEvent = () => {} } = job
  const startedAt = now()
  const collector = new Collector(grader, runs)
  onEvent({
    kind: 'planned',
    checks: grader.checks.map(({ id, name, gold }) => ({ id, name, required: gold !== true })),
    runs: runs.length,
  })
  const bundled = job.bundled ?? (await bundleProgram(file))
  if (bundled.kind === 'built') {
    if (again !== undefined) onEvent(await runAgain(job, bundled.bundle, again))
    const plans = runs.map(({ plan }) => plan)
    let known = 0
    const take = (trace: Trace, index: number) => {
      const failed = collector.take(trace).map((one) => failedResult(one.check, task.number, one.failing))
      onEvent({ kind: 'run', done: index + 1, runs: runs.length, trace, failed })
    }
    const hasEnough = () => {
      if (collector.wrong.length === known) return false
      known = collector.wrong.length
      return isEnough?.(diagnose(grader, collector.wrong)) === true
    }
    await sandbox.run(bundled.bundle, plans, take, isEnough && { isEnough: hasEnough })
    if (shrinks) await shrinkFirst(job, bundled.bundle, collector)
  }
  const ended =
    bundled.kind === 'built'
      ? await explainEnd(collector.fatal, bundled.bundle, file)
      : { verdict: 'build-error' as const, problem: bundled.problem.message, ...bundled.problem }
  const judged = collector.results(task.number)
  const isRight = bundled.kind === 'built' && ended === undefined && !judged.some(isFailed)
  const { result, trace: found } = (searches && isRight && (await searchCheck(job, bundled.bundle))) || {}
  if (result && found)
    onEvent({ kind: 'run', done: runs.length + 1, runs: runs.length + 1, trace: found, failed: [result] })
  const checks = judged.map((check) => (check.id === result?.id ? result : check))
  const report: Report = {
    task: task.number,
    slug: task.slug,
    file,
    programHash: hashOf(bundled),
    verdict: ended?.verdict ?? (checks.some(isFailed) ? 'violated' : 'passed'),
    problem: ended?.problem ?? '',
    // Of a file that the learner imports, the sentence alone tells the place.
    ...(ended?.place?.file === file && { line: ended.place.line }),
    ...(ended?.frame !== undefined && { frame: ended.frame }),
    ...(collector.fatal && ended && { endedIn: runOf(task, collector.fatal) }),
    stars: 0,
    ...(searches && isRight && grader.schedules && { explorable: true }),
    durationMs: Math.round(now() - startedAt),
    checks,
    mistakes: diagnose(grader, collector.wrong),
    metrics: collector.metrics,
    ...(collector.measured && { measured: collector.measured }),
  }
  if (report.verdict === 'passed' && grader.takeaways !== undefined) report.takeaways = grader.takeaways
  if (report.verdict === 'passed')
    report.stars = checks.filter((c) => !c.required && c.status === 'passed').length
  if (report.verdict === 'passed' && collector.unmet !== undefined) throw new HarnessFailure(collector.unmet)
  const exhibit = collector.exhibit()
  onEvent({ kind: 'done', report, ...(exhibit === undefined ? {} : { exhibit }) })
  return {
    report,
    ...(exhibit === undefined ? {} : { exhibit }),
    failures: [
      ...collector.failures(task.number),
      ...(found ? [{ id: idOfRun(task.number, found.plan), trace: found }] : []),
    ],
  }
}

/** What the report shows first is worth being small. */
async function shrinkFirst(job: GradeJob, program: Bundle, collector: Collector): Promise<void> {
  const first = collector.firstFailure()
  if (first === undefined) return
  const reference = await bundleProgram(solutionFile(job.task))
  if (reference.kind === 'build-error') throw new HarnessFailure(reference.problem.message)
  const { task, grader, sandbox, onEvent = () => {}, smallEnough } = job
  const { check } = first
  const onSmaller = (failing: Failing) => {
    const failed = failedResult(check, task.number, failing)
    onEvent({ kind: 'shrinking', trace: failing.run.trace, failed })
  }
  const small = await shrink({
    ...{ grader, sandbox, program, reference: reference.bundle, ...first, onSmaller },
    ...(smallEnough && { smallEnough }),
  })
  collector.replace(first.check, first.failing, small)
}

async function explainEnd(
  fatal: Trace | undefined,
  bundle: Bundle,
  file: string,
): Promise<{ verdict: Verdict; problem: string; place?: Place; frame?: string } | undefined> {
  const ending = fatal === undefined ? undefined : endingOf(fatal.end, file)
  if (fatal === undefined || ending === undefined) return undefined
  const stack = 'stack' in fatal.end ? fatal.end.stack : ''
  const place = innermost(stack, bundle)
  if (place === undefined) return ending
  const frame = await frameAt(place)
  return { ...ending, place, ...(frame !== undefined && { frame }) }
}

function runOf({ number }: Task, trace: Trace): NonNullable<Report['endedIn']> {
  const { scenario, seed } = trace.plan
  return { scenario, seed, replay: idOfRun(number, trace.plan), circumstances: circumstancesOf(trace) }
}

function innermost(stack: string, bundle: Bundle): Place | undefined {
  const match = /([^\s()]+):(\d+):(\d+)/.exec(stack)
  // A frame of a file the learner imports is named in the sentence; the frame shows the learner's own file.
  if (match === null || path.basename(bundle.file) !== match[1]) return undefined
  return { file: bundle.file, line: Number(match[2]), column: Number(match[3]) }
}

function isFailed({ status, required }: CheckResult): boolean {
  return status === 'failed' && required
}
