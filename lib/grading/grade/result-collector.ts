import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { toRun } from '../checks/run.ts'
import {
  buildResult,
  type CheckTally,
  evaluateRun,
  type FailedCheck,
  type FailingRun,
  findSmallestFailure,
  hasFailed,
  type RunEvaluation,
  summarizeCheck,
} from './evaluate.ts'
import type { Check, Grader } from './grader.ts'
import type { PlannedRun } from './planned-runs.ts'
import type { CheckResult } from './report.ts'
import { runIdForPlan } from './run-id.ts'

/** Aggregates check results across runs. Discards most passing traces to save memory. */
export class ResultCollector {
  readonly #grader: Grader
  readonly #tallies: Map<string, CheckTally>
  readonly failedRuns: RunEvaluation[] = []
  metrics: { [name: string]: number } = {}
  /** The run that `metrics` describes. */
  measuredRun: { scenario: string; seed: number } | undefined
  /** The first run that crashed, hung or hit a cap. */
  fatalTrace: Trace | undefined
  /** The error message for the first coverage goal that a run missed. */
  unmetCoverageGoal: string | undefined
  #featuredTrace: Trace | undefined
  /** Displayed if the featured scenario didn't run. */
  #lastTrace: Trace | undefined

  constructor(grader: Grader, runs: PlannedRun[]) {
    this.#grader = grader
    this.#tallies = new Map(
      grader.checks.map(({ id, scenarios }) => {
        const planned = runs.filter(({ scenario }) => scenarios.includes(scenario.name)).length
        return [id, { evaluated: 0, skipReasons: [], planned, failingRuns: [] }]
      }),
    )
  }

  /** Evaluates a run and returns the checks that it failed. */
  addRun(trace: Trace): FailedCheck[] {
    const run = toRun(trace)
    if (trace.end.kind !== 'finished') this.fatalTrace ??= trace
    const evaluation = evaluateRun(this.#grader, run)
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
    if (hasFailed(evaluation)) this.failedRuns.push(evaluation)
    this.#lastTrace = trace
    if (trace.plan.scenario === this.#grader.featuredScenario && this.#featuredTrace === undefined) {
      this.#featuredTrace = trace
      this.metrics = computeMetrics(run.index, this.#grader.writeType)
      this.measuredRun = { scenario: trace.plan.scenario, seed: trace.plan.seed }
    }
    const scenario = this.#grader.scenarios.find(({ name }) => name === trace.plan.scenario)
    const missed = scenario?.coverageGoals?.find(({ isMet }) => !isMet(run))
    if (missed !== undefined)
      this.unmetCoverageGoal ??= `Scenario "${trace.plan.scenario}" (seed ${trace.plan.seed}) missed its coverage goal: ${missed.name}.`
    return failed
  }

  results(task: string): CheckResult[] {
    const hasFailure = this.firstFailure() !== undefined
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
    return this.#grader.checks.map((check, index) =>
      check.gold && !hasPassed
        ? buildResult(check, 'skipped', 'Checked once all required checks pass.')
        : (results[index] as CheckResult),
    )
  }

  /** The first required check that failed, and the smallest of its failing runs. */
  firstFailure(): FailedCheck | undefined {
    for (const check of this.#grader.checks) {
      const failingRun = findSmallestFailure(this.#getTally(check).failingRuns)
      if (check.gold !== true && failingRun !== undefined) return { check, failingRun }
    }
    return undefined
  }

  replaceFailure(check: Check, original: FailingRun, shrunk: FailingRun): void {
    const tally = this.#getTally(check)
    tally.failingRuns = tally.failingRuns.map((failingRun) => (failingRun === original ? shrunk : failingRun))
  }

  /** The most useful run to display. */
  featuredRun(): Trace | undefined {
    return (
      this.firstFailure()?.failingRun.run.trace ?? this.fatalTrace ?? this.#featuredTrace ?? this.#lastTrace
    )
  }

  /** Each failed check's smallest counterexample, with its replay ID. */
  failures(task: string): { id: string; trace: Trace }[] {
    const byId = new Map<string, Trace>()
    for (const check of this.#grader.checks) {
      const failingRun = findSmallestFailure(this.#getTally(check).failingRuns)
      if (failingRun === undefined) continue
      const { trace } = failingRun.run
      byId.set(runIdForPlan(task, trace.plan), trace)
    }
    return [...byId].map(([id, trace]) => ({ id, trace }))
  }

  #getTally({ id }: Check): CheckTally {
    const tally = this.#tallies.get(id)
    if (tally === undefined) throw new Error(`Check ${id} belongs to another grader`)
    return tally
  }
}
