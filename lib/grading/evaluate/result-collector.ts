import { formatList } from '../../common/format.ts'
import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Mistake } from '../checks/mistakes/mistake.ts'
import { describeEndlessRetries } from '../checks/network/endless-retries.ts'
import { Run } from '../checks/run.ts'
import type { Check, Grader } from '../grader/grader.ts'
import { explainNotApplicable } from '../grader/integer-grader.ts'
import { isGeneratedPlan, type PlannedRun } from '../grader/planned-runs.ts'
import type { CheckResult, Diagnosis, Report } from '../report/report.ts'
import { runIdForPlan } from '../report/run-id.ts'
import { buildDiagnosis, findMistake, type RunFailure } from './diagnose.ts'
import {
  buildResult,
  type CheckTally,
  evaluateChecks,
  evaluateRun,
  type FailedCheck,
  type FailingRun,
  findMissedGoal,
  hasFailed,
  isOnlyOverBudget,
  isRequiredFailure,
  isTrafficRule,
  type RunEvaluation,
  sortBySize,
  summarizeCheck,
  tryOr,
  uniqueById,
} from './evaluate.ts'

/** The failure that a report leads with, and the mistake that explains it. */
export type FeaturedFailure = FailedCheck & { mistake: Mistake | undefined }

/** Larger runs are discarded to save memory, unless they're needed to show a failure. */
const maxKeptEvents = 20_000
const hugeRunEvents = 40_000
/** How long to keep looking for a correctness failure in a program that is over budget. */
const maxOverBudgetEvents = 500_000

/** Aggregates check results across runs. */
export class ResultCollector {
  readonly #grader: Grader
  readonly #tallies: Map<Check, CheckTally>
  /** The runs that can refute a diagnosis. */
  readonly #runs = { failed: [] as Run[], passed: [] as Run[] }
  /** The runs that the task's debrief reads. */
  readonly debriefRuns: Run[] = []
  #featuredFailure: FeaturedFailure | undefined
  #isOverBudget = false
  #isIncorrect = false
  #events = 0
  readonly #judgedScenarios = new Set<string>()
  #endlessRetries: string | undefined
  /** The scenarios that had to run with fewer nodes. */
  readonly #reduced = new Set<string>()
  metrics: { [name: string]: number } = {}
  /** The run that `metrics` describes. */
  measuredRun: { scenario: string; seed: number } | undefined
  /** The first run that crashed, hung or hit a cap. */
  fatalRun: Run | undefined
  /** The first run that missed a coverage goal. It's reported only if nothing else failed. */
  #missedGoal: FailedCheck | undefined
  #featuredTrace: Trace | undefined
  /** Displayed if the featured scenario didn't run. */
  #lastTrace: Trace | undefined
  #prepared: RunEvaluation | undefined

  constructor(grader: Grader, runs: PlannedRun[]) {
    this.#grader = grader
    this.#tallies = new Map(
      grader.checks.map((check) => {
        const planned = runs.filter(({ scenario }) => check.scenarios.includes(scenario.name)).length
        return [check, { evaluated: 0, skipReasons: [], planned, failingRuns: [] }]
      }),
    )
  }

  /** Whether further seeds are no longer worth running. Being over budget must not hide a correctness failure. */
  get isDecided(): boolean {
    return this.#isIncorrect || (this.#isOverBudget && this.#events > maxOverBudgetEvents)
  }

  /** Whether traffic rules failed, and nothing else did. */
  get isOnlyOverBudget(): boolean {
    return this.#isOverBudget && !this.#isIncorrect
  }

  /** Whether every scenario ran and reached its goals, and no required check was skipped. */
  isFullyChecked(task: string): boolean {
    return (
      this.#missedGoal === undefined &&
      this.#grader.scenarios.every(({ name, seeds }) => seeds === 0 || this.#judgedScenarios.has(name)) &&
      this.results(task).every(
        ({ required, status, notApplicable }) => !required || notApplicable || status !== 'skipped',
      )
    )
  }

  get notes(): NonNullable<Report['notes']> {
    const notes: Report['notes'] = []
    if (this.#endlessRetries) notes.push({ id: 'endless-retries', message: this.#endlessRetries })
    if (this.#reduced.size > 0) {
      const message = `Your nodes send too much to simulate ${formatList([...this.#reduced])} at full size, so the checks ran on fewer nodes there.`
      notes.push({ id: 'smaller-runs', message })
    }
    return this.#isIncorrect ? [] : notes
  }

  /** Stops expecting these runs, so that checks are judged on the others. */
  cancelRuns(runs: PlannedRun[]): void {
    for (const check of this.#grader.checks)
      this.#getTally(check).planned -= runs.filter(({ scenario }) =>
        check.scenarios.includes(scenario.name),
      ).length
  }

  /** Notes that a smaller run will stand in for this one. The traffic rules that it already broke still count. */
  addReplacedRun(run: Run): void {
    this.#reduced.add(run.plan.scenario)
    for (const { check, finding } of evaluateRun(this.#selectChecks(run), run).findings.filter(
      isRequiredFailure,
    ))
      if (finding.kind === 'fails' && isTrafficRule(check)) {
        this.#isOverBudget = true
        this.#getTally(check).failingRuns.push({ run, finding })
      }
  }

  /** Cost rules are slow on a huge run, and keeping it takes memory, so they see one only if it can change their result. */
  #selectChecks(run: Run): Grader {
    const isSettled = (check: Check) =>
      (check.isStar && this.#isOverBudget) ||
      ((check.isStar || isTrafficRule(check)) && this.#getTally(check).failingRuns.length > 0)
    const checks = this.#grader.checks.filter(
      (check) => run.trace.events.length <= hugeRunEvents || !isSettled(check),
    )
    return { ...this.#grader, checks }
  }

  /** Evaluates the next run ahead of `addRun`, and pauses between the checks. A capped run may never be added. */
  async prepareRun(trace: Trace, pause: () => Promise<void>): Promise<void> {
    if (trace.end.kind !== 'finished') return
    await pause()
    const evaluation: RunEvaluation = { run: new Run(trace), findings: [] }
    await pause()
    for (const finding of evaluateChecks(this.#selectChecks(evaluation.run), evaluation.run)) {
      evaluation.findings.push(finding)
      await pause()
    }
    this.#prepared = evaluation
  }

  /** Evaluates a run and returns the checks that it failed. */
  addRun(trace: Trace): FailedCheck[] {
    const prepared = this.#prepared?.run.trace === trace ? this.#prepared : undefined
    this.#prepared = undefined
    const run = prepared?.run ?? new Run(trace)
    const evaluation = prepared ?? evaluateRun(this.#selectChecks(run), run)
    if (trace.end.kind !== 'finished') this.fatalRun ??= run
    if (isOnlyOverBudget(evaluation)) this.#isOverBudget = true
    else if (hasFailed(evaluation)) this.#isIncorrect = true
    this.#judgedScenarios.add(trace.plan.scenario)
    this.#events += trace.events.length
    const failed: FailedCheck[] = []
    for (const { check, finding } of evaluation.findings) {
      const tally = this.#getTally(check)
      tally.evaluated++
      if (finding.kind === 'skipped') tally.skipReasons.push(finding.skipReason)
      if (finding.kind === 'fails') {
        const failingRun = { run, finding }
        tally.failingRuns.push(failingRun)
        failed.push({ check, failingRun })
      }
    }
    if (trace.events.length <= maxKeptEvents || (this.#isIncorrect && hasFailed(evaluation)))
      this.#runs[hasFailed(evaluation) ? 'failed' : 'passed'].push(run)
    if (this.#grader.debrief?.scenarios?.includes(trace.plan.scenario)) this.debriefRuns.push(run)
    this.#lastTrace = trace
    if (trace.plan.scenario === this.#grader.featuredScenario && this.#featuredTrace === undefined) {
      this.#featuredTrace = trace
      this.metrics = computeMetrics(run.index, this.#grader.writeType)
      this.measuredRun = { scenario: trace.plan.scenario, seed: trace.plan.seed }
    }
    if (this.#isIncorrect) return failed
    this.#missedGoal ??= findMissedGoal(this.#grader, run)
    this.#endlessRetries ??= tryOr(undefined, () => describeEndlessRetries(run))
    return failed
  }

  /** One result for each check. A check with several parts takes the worst result of those that applied. */
  results(task: string): CheckResult[] {
    const { checks } = this.#grader
    const results = this.#summarizeParts(task)
    const rank = (index: number) => {
      const [check, { status, notApplicable }] = [checks[index] as Check, results[index] as CheckResult]
      if (check === this.#featuredFailure?.check) return 0
      if (notApplicable || this.#getTally(check).planned === 0) return notApplicable ? 5 : 4
      return { failed: 1, skipped: 2, passed: 3 }[status]
    }
    return uniqueById(checks).map(({ id }) => {
      const parts = [...checks.keys()].filter((index) => checks[index]?.id === id)
      return results[parts.sort((a, b) => rank(a) - rank(b))[0] as number] as CheckResult
    })
  }

  #summarizeParts(task: string): CheckResult[] {
    const hasFailure = this.#featuredFailure !== undefined
    const results = this.#grader.checks.map((check) => {
      const tally = this.#getTally(check)
      // If nothing failed, a check that had nothing to test counts as passed.
      return summarizeCheck(check, task, hasFailure ? tally : { ...tally, skipReasons: [] })
    })
    // Stars require a pass, or a program that does nothing would win most of them.
    // Checks without planned runs, as in a replay, don't count against it.
    const hasPassed = results.every(
      ({ required, status }, index) =>
        !required || status === 'passed' || this.#getTally(this.#grader.checks[index] as Check).planned === 0,
    )
    return this.#grader.checks.map((check, index) => {
      const result = results[index] as CheckResult
      if (check.isStar && !hasPassed)
        return buildResult(check, 'skipped', 'Checked once all required checks pass.')
      // A replay of another scenario must still read as a partial result.
      if (this.#getTally(check).planned === 0) return result
      const skipReason = explainNotApplicable(this.#grader, check)
      return skipReason !== undefined && check !== this.#featuredFailure?.check
        ? { ...buildResult(check, 'skipped', skipReason), notApplicable: true }
        : result
    })
  }

  /**
   * Call this after the last run. Picks the first required check that failed, with traffic rules last, and the smallest of
   * its failing runs that shows a known mistake, or else the smallest. Hand-written runs come first, because they were
   * designed to teach.
   */
  selectFailure(): FeaturedFailure | undefined {
    const { checks, mistakes } = this.#grader
    const failed = uniqueById(checks)
      .flatMap(({ id }) => checks.filter((part) => part.id === id))
      .filter((other) => !other.isStar && this.#getTally(other).failingRuns.length > 0)
    const broken = failed.filter((other) => !isTrafficRule(other))
    const check = broken.find((other) => !explainNotApplicable(this.#grader, other)) ?? broken[0] ?? failed[0]
    if (check === undefined) {
      // Not returned, because the shrinker can only reproduce a check's own failures.
      if (this.#missedGoal && !this.#isIncorrect) this.setFailure({ ...this.#missedGoal, mistake: undefined })
      return undefined
    }
    const isGenerated = ({ run }: FailingRun) => isGeneratedPlan(this.#grader, run.trace.plan)
    const failingRuns = sortBySize(this.#getTally(check).failingRuns).sort(
      (a, b) => Number(isGenerated(a)) - Number(isGenerated(b)),
    )
    const found = this.fatalRun ? undefined : findMistake(mistakes, failingRuns, this.#runs)
    const failingRun = found?.failure ?? (failingRuns[0] as FailingRun)
    return this.setFailure({ check, failingRun, mistake: found?.mistake })
  }

  /** Makes this the only counterexample of its check. */
  setFailure(failure: FeaturedFailure): FeaturedFailure {
    this.#getTally(failure.check).failingRuns = [failure.failingRun]
    this.#featuredFailure = failure
    return failure
  }

  /** A counterexample of each failed check, after the failure that the report leads with, which may be a fatal error. */
  listFailures(): RunFailure[] {
    const leading = this.fatalRun ? { run: this.fatalRun } : this.#featuredFailure?.failingRun
    const required = this.#grader.checks.filter(({ isStar }) => !isStar)
    const others = required.flatMap((check) => sortBySize(this.#getTally(check).failingRuns).slice(0, 1))
    return leading ? [leading, ...others] : []
  }

  /** Looks for a known mistake that explains the leading failure. */
  diagnose(): Diagnosis | undefined {
    const { fatalRun } = this
    if (fatalRun !== undefined) {
      const found = findMistake(this.#grader.mistakes, [{ run: fatalRun }], this.#runs)
      return found && buildDiagnosis(found.mistake, found.failure)
    }
    const failure = this.#featuredFailure
    return failure?.mistake && buildDiagnosis(failure.mistake, failure.failingRun, failure.check)
  }

  /** The most useful run to display. */
  featuredRun(): Trace | undefined {
    return (
      this.fatalRun?.trace ??
      this.#featuredFailure?.failingRun.run.trace ??
      this.#featuredTrace ??
      this.#lastTrace
    )
  }

  /** Each failed check's smallest counterexample, with its replay ID. */
  failures(task: string): { id: string; trace: Trace }[] {
    const byId = new Map<string, Trace>()
    for (const check of this.#grader.checks) {
      const [failingRun] = sortBySize(this.#getTally(check).failingRuns)
      if (failingRun === undefined) continue
      const { trace } = failingRun.run
      byId.set(runIdForPlan(task, trace.plan), trace)
    }
    return [...byId].map(([id, trace]) => ({ id, trace }))
  }

  #getTally(check: Check): CheckTally {
    const tally = this.#tallies.get(check)
    if (tally === undefined) throw new Error(`Check ${check.id} belongs to another grader`)
    return tally
  }
}
