import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Mistake } from '../checks/mistakes/mistake.ts'
import { Run } from '../checks/run.ts'
import { buildDiagnosis, findMistake, type RunFailure } from './diagnose.ts'
import {
  buildResult,
  type CheckTally,
  evaluateRun,
  type FailedCheck,
  type FailingRun,
  findMissedGoal,
  hasFailed,
  isOverBudget,
  sortBySize,
  summarizeCheck,
  uniqueById,
} from './evaluate.ts'
import type { Check, Grader } from './grader.ts'
import { explainNotApplicable } from './integer-grader.ts'
import { isGeneratedPlan, type PlannedRun } from './planned-runs.ts'
import type { CheckResult, Diagnosis } from './report.ts'
import { runIdForPlan } from './run-id.ts'

/** The failure that a report leads with, and the mistake that explains it. */
export type FeaturedFailure = FailedCheck & { mistake: Mistake | undefined }

/** Larger passing runs are discarded to save memory. */
const maxKeptEvents = 20_000

/** Aggregates check results across runs. */
export class ResultCollector {
  readonly #grader: Grader
  readonly #tallies: Map<Check, CheckTally>
  /** The runs that can refute a diagnosis. */
  readonly #runs = { failed: [] as Run[], passed: [] as Run[] }
  /** The runs that the task's debrief reads. */
  readonly debriefRuns: Run[] = []
  #featuredFailure: FeaturedFailure | undefined
  /** A run that exceeds its message budget is the last one, because the remaining runs would be as expensive. */
  #isOverBudget = false
  metrics: { [name: string]: number } = {}
  /** The run that `metrics` describes. */
  measuredRun: { scenario: string; seed: number } | undefined
  /** The first run that crashed, hung or hit a cap. */
  fatalTrace: Trace | undefined
  /** The first run that missed a coverage goal. It's reported only if nothing else failed. */
  #missedGoal: FailedCheck | undefined
  #featuredTrace: Trace | undefined
  /** Displayed if the featured scenario didn't run. */
  #lastTrace: Trace | undefined

  constructor(grader: Grader, runs: PlannedRun[]) {
    this.#grader = grader
    this.#tallies = new Map(
      grader.checks.map((check) => {
        const planned = runs.filter(({ scenario }) => check.scenarios.includes(scenario.name)).length
        return [check, { evaluated: 0, skipReasons: [], planned, failingRuns: [] }]
      }),
    )
  }

  get hasFailedRun(): boolean {
    return this.#runs.failed.length > 0
  }

  /** Stops expecting these runs, so that checks are judged on the others. */
  cancelRuns(runs: PlannedRun[]): void {
    for (const check of this.#grader.checks)
      this.#getTally(check).planned -= runs.filter(({ scenario }) =>
        check.scenarios.includes(scenario.name),
      ).length
  }

  /** Evaluates a run and returns the checks that it failed. */
  addRun(trace: Trace): FailedCheck[] {
    const run = new Run(trace)
    const evaluation = evaluateRun(this.#grader, run)
    if (isOverBudget(evaluation)) this.#isOverBudget = true
    else if (trace.end.kind !== 'finished') this.fatalTrace ??= trace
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
    if (hasFailed(evaluation)) this.#runs.failed.push(run)
    else if (trace.events.length <= maxKeptEvents) this.#runs.passed.push(run)
    if (this.#grader.debrief?.scenarios?.includes(trace.plan.scenario)) this.debriefRuns.push(run)
    this.#lastTrace = trace
    if (trace.plan.scenario === this.#grader.featuredScenario && this.#featuredTrace === undefined) {
      this.#featuredTrace = trace
      this.metrics = computeMetrics(run.index, this.#grader.writeType)
      this.measuredRun = { scenario: trace.plan.scenario, seed: trace.plan.seed }
    }
    if (!this.hasFailedRun) this.#missedGoal ??= findMissedGoal(this.#grader, run)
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
      if (this.#isOverBudget)
        return tally.evaluated === 0
          ? buildResult(
              check,
              'skipped',
              'Not checked: grading stopped when a run exceeded its message budget.',
            )
          : summarizeCheck(check, task, { ...tally, planned: tally.evaluated })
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
   * Call this after the last run. Picks the first required check that failed, and the smallest of its failing runs that
   * shows a known mistake, or else the smallest. Hand-written runs come first, because they were designed to teach.
   */
  selectFailure(): FeaturedFailure | undefined {
    const { checks, mistakes } = this.#grader
    const failed = uniqueById(checks)
      .flatMap(({ id }) => checks.filter((part) => part.id === id))
      .filter((other) => !other.isStar && this.#getTally(other).failingRuns.length > 0)
    const check = failed.find((other) => !explainNotApplicable(this.#grader, other)) ?? failed[0]
    if (check === undefined) {
      // Not returned, because the shrinker can only reproduce a check's own failures.
      if (this.#missedGoal && !this.hasFailedRun) this.setFailure({ ...this.#missedGoal, mistake: undefined })
      return undefined
    }
    const isGenerated = ({ run }: FailingRun) => isGeneratedPlan(this.#grader, run.trace.plan)
    const failingRuns = sortBySize(this.#getTally(check).failingRuns).sort(
      (a, b) => Number(isGenerated(a)) - Number(isGenerated(b)),
    )
    const found = this.fatalTrace ? undefined : findMistake(mistakes, failingRuns, this.#runs)
    const failingRun = found?.failure ?? (failingRuns[0] as FailingRun)
    return this.setFailure({ check, failingRun, mistake: found?.mistake })
  }

  /** Makes this the only counterexample of its check. */
  setFailure(failure: FeaturedFailure): FeaturedFailure {
    this.#getTally(failure.check).failingRuns = [failure.failingRun]
    this.#featuredFailure = failure
    return failure
  }

  /** The failure that the report leads with. A fatal error takes the place of the first failed check. */
  get leadingFailure(): RunFailure | undefined {
    return this.#fatalRun ? { run: this.#fatalRun } : this.#featuredFailure?.failingRun
  }

  /** Looks for a known mistake that explains the leading failure. */
  diagnose(): Diagnosis | undefined {
    const fatalRun = this.#fatalRun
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
      this.fatalTrace ?? this.#featuredFailure?.failingRun.run.trace ?? this.#featuredTrace ?? this.#lastTrace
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

  get #fatalRun(): Run | undefined {
    return this.#runs.failed.find(({ trace }) => trace === this.fatalTrace)
  }

  #getTally(check: Check): CheckTally {
    const tally = this.#tallies.get(check)
    if (tally === undefined) throw new Error(`Check ${check.id} belongs to another grader`)
    return tally
  }
}
