import { HarnessFailure } from '../../common/harness-failure.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { bundleProgram, hashBundle } from '../../runtime/build/bundle.ts'
import type { Bundle, BundleResult } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { isHeavyTraffic } from '../checks/network/storms.ts'
import { Run } from '../checks/run.ts'
import { buildFailedResult, type FailingRun, uniqueById } from '../evaluate/evaluate.ts'
import { type FeaturedFailure, ResultCollector } from '../evaluate/result-collector.ts'
import { citeSources } from '../explain/cite-sources.ts'
import { addCounterfactual } from '../explain/counterfactuals.ts'
import { runSearchCheck } from '../explore/search-check.ts'
import type { Grader } from '../grader/grader.ts'
import { isStdioBundle, toIntegerGrader } from '../grader/integer-grader.ts'
import type { PassedPrograms } from '../grader/lesson.ts'
import { type PlannedRun, planRuns } from '../grader/planned-runs.ts'
import { buildDebrief } from '../lesson/build-debrief.ts'
import { explainBuildError, explainExit } from '../report/fatal-error.ts'
import type { GradeEvent } from '../report/grade-event.ts'
import type { CheckResult, Report } from '../report/report.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { shrinkFailure } from '../shrink/shrink.ts'
import { finishHeavyRun } from './heavy-traffic.ts'
import { rerunAndEvaluate } from './rerun.ts'

export type GradeOptions = {
  task: Task
  grader: Grader
  /** Absolute path of the program. */
  file: string
  /** Whether `file` is the unedited stub. */
  isStub?: boolean
  /** A prebuilt bundle to use instead of building `file`. */
  bundled?: BundleResult
  /** The program and its arguments as the user typed them, if it runs as real processes. */
  commandLine?: string[]
  /** The same seed gives the same report, apart from its duration. */
  seed: number
  sandbox: ProgramRunner
  /** A monotonic clock in ms, for the report's duration. */
  now(): number
  onEvent?: (event: GradeEvent) => void
  /** A previously failing plan to run first. Its result is emitted as a `rerun` event and doesn't affect the report. */
  rerunPlan?: Plan
  /** Stops shrinking, and the reruns that follow it, and keeps the smallest counterexample found so far. */
  shrinkSignal?: AbortSignal
  /** Awaited between the checks of each run, so that a UI can answer keys. */
  pause?: () => Promise<void>
  /** If set, a pass gets a debrief, which may run these programs too. */
  passed?: PassedPrograms
}

export type GradeResult = {
  report: Report
  /** The run to display: the smallest counterexample, or a run of the featured scenario. */
  featuredRun?: Trace | undefined
  /** The counterexamples of the failed checks, with their replay IDs. */
  failures: { id: string; trace: Trace }[]
  /** The program that was graded, if it built. */
  bundle?: Bundle | undefined
}

/** Grades a program on all of a task's scenarios. Throws HarnessFailure on an internal error. */
export async function grade(options: GradeOptions): Promise<GradeResult> {
  return gradeRuns(options, planRuns(options.grader, options.seed), {
    shouldShrink: true,
    isComplete: true,
  })
}

type GradingMode = {
  /** Shrinks the counterexample of the first failed check. */
  shouldShrink: boolean
  /** The runs cover the task. The schedule search follows a pass, and the original challenge's test may follow a failure. */
  isComplete?: boolean
  /** Adds source lines to the steps of the displayed failure. Defaults to true. */
  shouldCite?: boolean
  isRealTime?: boolean
  isReplay?: true
}

/** Builds the program and grades it on these runs. A stdin/stdout node gets them with integer values. */
export async function gradeRuns(
  options: GradeOptions,
  runs: PlannedRun[],
  mode: GradingMode,
): Promise<GradeResult> {
  const { grader, file, rerunPlan } = options
  const startedAt = options.now()
  options.onEvent?.({
    kind: 'planned',
    checks: uniqueById(grader.checks).map(({ id, name, isStar }) => ({
      id,
      name,
      required: isStar !== true,
    })),
    runs: runs.length,
  })
  const bundled = options.bundled ?? (await bundleProgram(file))
  if (!mode.isRealTime && !isStdioBundle(bundled))
    return gradeBundle({ ...options, bundled, startedAt }, runs, mode)
  return gradeBundle(
    {
      ...options,
      bundled,
      startedAt,
      grader: toIntegerGrader(grader),
      ...(rerunPlan && { rerunPlan: toIntegerPlan(rerunPlan) }),
    },
    runs.map((run) => ({ ...run, plan: toIntegerPlan(run.plan) })),
    mode,
  )
}

async function gradeBundle(
  options: GradeOptions & { bundled: BundleResult; startedAt: number },
  runs: PlannedRun[],
  { shouldShrink, isComplete = false, shouldCite = true, isRealTime = false, isReplay }: GradingMode,
): Promise<GradeResult> {
  const { task, grader, file, bundled, startedAt, sandbox, now, rerunPlan, onEvent = () => {} } = options
  const program = bundled.kind === 'built' ? bundled.bundle : undefined
  if (program && rerunPlan) onEvent(await rerunAndEvaluate(options, program, rerunPlan))
  const collector = new ResultCollector(grader, runs)
  if (program) await runScenarios(options, program, runs, collector, isRealTime)
  const failure = collector.selectFailure()
  const fatalError =
    bundled.kind === 'built'
      ? await explainExit(collector.fatalRun, bundled.bundle, options, isRealTime)
      : explainBuildError(bundled.error, file)
  const verdict =
    fatalError?.verdict ?? (collector.results(task.number).some(isFailed) ? 'violated' : 'passed')
  const stub = options.isStub && { isStub: true as const }
  const overBudget = collector.isOnlyOverBudget && {
    overBudget: { isCorrect: collector.isFullyChecked(task.number) },
  }
  onEvent({ kind: 'verdict', verdict, ...stub, ...overBudget })

  if (program && failure && collector.fatalRun === undefined) {
    let failingRun = shouldShrink ? await shrink(options, program, failure) : failure.failingRun
    // A replay must show the same steps as the report that suggested it.
    if ((shouldShrink || isReplay) && failure.mistake === undefined) {
      const signal = options.shrinkSignal
      failingRun = await addCounterfactual({ ...failure, failingRun, grader, sandbox, program, signal })
    }
    collector.setFailure({ ...failure, failingRun })
  }
  const { result: searchResult, trace: counterexample } =
    (program && isComplete && verdict === 'passed' && (await runSearchCheck(options, program))) || {}
  if (searchResult && counterexample)
    onEvent({
      kind: 'run',
      done: runs.length + 1,
      runs: runs.length + 1,
      trace: counterexample,
      failed: [searchResult],
    })
  const featuredRun = collector.featuredRun()
  let checks = collector
    .results(task.number)
    .map((check) => (check.id === searchResult?.id ? searchResult : check))
  const trace = counterexample ?? featuredRun
  if (shouldCite && program && trace)
    checks = await citeSources(checks, { task: task.number, sandbox, bundle: program, trace })
  const diagnosis = collector.diagnose()
  let differences: Report['differences']
  if (program && verdict !== 'passed' && (isRealTime || isStdioBundle(bundled))) {
    const { compareWithChallenge } = await import('./original-challenge.ts')
    // After a crash, too little of the task has run to call the node correct.
    const shouldTest = isComplete && verdict === 'violated' && !overBudget
    differences = await compareWithChallenge(options, program, collector.listFailures(), shouldTest)
  }
  const { notes } = collector
  const report: Report = {
    task: task.number,
    slug: task.slug,
    file,
    programHash: hashBundle(bundled),
    ...stub,
    verdict,
    fatalError: '',
    ...fatalError,
    stars: 0,
    ...(isReplay && { isReplay }),
    durationMs: Math.round(now() - startedAt),
    checks,
    mistakes: diagnosis ? [diagnosis] : [],
    ...(differences && { differences }),
    ...overBudget,
    ...(notes.length > 0 && { notes }),
    metrics: collector.metrics,
    ...(collector.measuredRun && { measured: collector.measuredRun }),
  }
  if (report.verdict === 'passed') {
    report.stars = checks.filter(({ required, status }) => !required && status === 'passed').length
    const { passed } = options
    if (passed !== undefined) {
      onEvent({ kind: 'stage', stage: 'debriefing' })
      const gradedRuns = isRealTime ? undefined : collector.debriefRuns
      report.debrief = await buildDebrief({ ...options, passed, gradedRuns })
    }
  }
  onEvent({ kind: 'done', report, featuredRun })
  return {
    report,
    featuredRun,
    bundle: program,
    failures: [
      ...collector.failures(task.number),
      ...(counterexample
        ? [{ id: runIdForPlan(task.number, counterexample.plan), trace: counterexample }]
        : []),
    ],
  }
}

/** Feeds the runs to the collector in order, until more seeds can't change the verdict. */
async function runScenarios(
  options: GradeOptions,
  program: Bundle,
  runs: PlannedRun[],
  collector: ResultCollector,
  isRealTime: boolean,
): Promise<void> {
  const { task, sandbox, pause, onEvent = () => {} } = options
  const plans = runs.map(({ plan }) => plan)
  let done = 0
  const onTrace = (trace: Trace) => {
    const failed = collector
      .addRun(trace)
      .map((failure) => buildFailedResult(failure.check, task.number, failure.failingRun))
    onEvent({ kind: 'run', done: ++done, runs: runs.length, trace, failed: uniqueById(failed) })
  }
  // Each scenario runs at least once, so that every check gets a result.
  const scenarioCount = new Set(runs.map(({ scenario }) => scenario)).size
  const getLimit = () => (collector.isDecided ? scenarioCount : runs.length)
  // The sandbox stops at a run that hits a cap, so the remaining plans start again after each such run.
  for (let first = 0; first < getLimit() && collector.fatalRun === undefined; first = done) {
    const heavy: Run[] = []
    const receive = (trace: Trace) => {
      const run = !isRealTime && trace.end.kind === 'capped' && new Run(trace)
      if (run && isHeavyTraffic(run)) heavy.push(run)
      else onTrace(trace)
    }
    await sandbox.run(program, plans.slice(first), receive, {
      beforeTrace: pause && ((trace) => collector.prepareRun(trace, pause)),
      getRunLimit: () => getLimit() - first,
    })
    const [stopped] = heavy
    if (stopped === undefined) break
    const trace = (await finishHeavyRun(options, program, stopped)) ?? stopped.trace
    if (trace.plan.nodes.length < stopped.nodes.length) collector.addReplacedRun(stopped)
    onTrace(trace)
  }
  if (collector.fatalRun === undefined && done >= scenarioCount) collector.cancelRuns(runs.slice(done))
}

async function shrink(options: GradeOptions, program: Bundle, failure: FeaturedFailure): Promise<FailingRun> {
  const reference = await bundleProgram(solutionFile(options.task))
  if (reference.kind === 'build-error') throw new HarnessFailure(reference.error.message)
  const { task, grader, sandbox, onEvent = () => {}, shrinkSignal } = options
  const { check } = failure
  const onShrink = (failingRun: FailingRun) => {
    const failed = buildFailedResult(check, task.number, failingRun)
    onEvent({ kind: 'shrinking', trace: failingRun.run.trace, failed })
  }
  return shrinkFailure({
    ...failure,
    grader,
    sandbox,
    program,
    reference: reference.bundle,
    onShrink,
    shrinkSignal,
  })
}

function isFailed({ status, required }: CheckResult): boolean {
  return status === 'failed' && required
}
