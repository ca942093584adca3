import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import {
  type CheckTally,
  evaluateRun,
  type FailedCheck,
  type FailingRun,
  findSmallestFailure,
  isRequiredFailure,
  type RunEvaluation,
  summarizeCheck,
} from './evaluate.ts'
import type { Check, Grader } from './grader.ts'
import type { PlannedRun } from './planned-runs.ts'
import type { CheckResult } from './report.ts'
import { runIdForPlan } from './run-id.ts'

/** What the runs of one grading show. Of runs that show nothing wrong only the showpiece is kept. */
export class ResultCollector {
  readonly #grader: Grader
  readonly #tallies: Map<string, CheckTally>
  readonly failedRuns: RunEvaluation[] = []
  metrics: { [name: string]: number } = {}
  /** The run that the metrics are of. */
  measuredRun: { scenario: string; seed: number } | undefined
  /** The run in which the program ended itself, if one did. */
  fatalTrace: Trace | undefined
  /** What a run failed to exercise, if one did. */
  unmetCoverageGoal: string | undefined
  #showpiece: Trace | undefined
  /** What there is to show when the showpiece was not among the runs. */
  #last: Trace | undefined

  constructor(grader: Grader, runs: PlannedRun[]) {
    this.#grader = grader
    this.#tallies = new Map(
      grader.checks.map(({ id, scenarios }) => {
        const planned = runs.filter(({ scenario }) => scenarios.includes(scenario.name)).length
        return [id, { evaluated: 0, skipReasons: [], planned, failingRuns: [] }]
      }),
    )
  }

  /** Judges a run; returns the checks it failed. */
  addRun(trace: Trace): FailedCheck[] {
    const run = { trace, index: indexTrace(trace) }
    if (trace.end.kind !== 'finished') this.fatalTrace ??= trace
    const judgement = evaluateRun(this.#grader, run)
    const failed: FailedCheck[] = []
    for (const { check, finding } of judgement.findings) {
      const tally = this.#tallyOf(check)
      tally.evaluated++
      if (finding.kind === 'idle') tally.skipReasons.push(finding.why)
      if (finding.kind === 'fails') {
        const failing = { run, finding }
        tally.failingRuns.push(failing)
        failed.push({ check, failingRun: failing })
      }
    }
    if (judgement.findings.some(isRequiredFailure) || trace.end.kind !== 'finished')
      this.failedRuns.push(judgement)
    this.#last = trace
    if (trace.plan.scenario === this.#grader.featuredScenario && this.#showpiece === undefined) {
      this.#showpiece = trace
      this.metrics = computeMetrics(run.index, this.#grader.writeType)
      this.measuredRun = { scenario: trace.plan.scenario, seed: trace.plan.seed }
    }
    const scenario = this.#grader.scenarios.find(({ name }) => name === trace.plan.scenario)
    const missed = scenario?.coverageGoals?.find(({ isMet }) => !isMet(run))
    if (missed !== undefined) this.unmetCoverageGoal ??= unexercised(trace, missed.name)
    return failed
  }

  results(task: string): CheckResult[] {
    const failing = this.firstFailure() !== undefined
    const results = this.#grader.checks.map((check) => {
      const tally = this.#tallyOf(check)
      // Where all is well, having had nothing to judge is no blemish.
      return summarizeCheck(check, task, failing ? tally : { ...tally, skipReasons: [] })
    })
    // A program that does nothing would win most stars.
    // A replay is of one run, and what other runs would show is not held against it.
    const isRight = results.every(
      ({ required, status }, index) =>
        !required || status === 'passed' || this.#tallyOf(this.#grader.checks[index] as Check).planned === 0,
    )
    return isRight ? results : results.map(withoutStar)
  }

  /** The first required check that failed, and the smallest of its failing runs. */
  firstFailure(): FailedCheck | undefined {
    for (const check of this.#grader.checks) {
      const failing = findSmallestFailure(this.#tallyOf(check).failingRuns)
      if (check.gold !== true && failing !== undefined) return { check, failingRun: failing }
    }
    return undefined
  }

  /** Puts a run that shows the same failure in the place of another. */
  replaceFailure(check: Check, old: FailingRun, small: FailingRun): void {
    const tally = this.#tallyOf(check)
    tally.failingRuns = tally.failingRuns.map((failing) => (failing === old ? small : failing))
  }

  /** The run that shows the first failure, else the run that ended the program, else the showpiece. */
  featuredRun(): Trace | undefined {
    return this.firstFailure()?.failingRun.run.trace ?? this.fatalTrace ?? this.#showpiece ?? this.#last
  }

  /** The runs that the results point at, by replay id. */
  failures(task: string): { id: string; trace: Trace }[] {
    const byId = new Map<string, Trace>()
    for (const check of this.#grader.checks) {
      const failing = findSmallestFailure(this.#tallyOf(check).failingRuns)
      if (failing === undefined) continue
      const { trace } = failing.run
      byId.set(runIdForPlan(task, trace.plan), trace)
    }
    return [...byId].map(([id, trace]) => ({ id, trace }))
  }

  #tallyOf({ id }: Check): CheckTally {
    const tally = this.#tallies.get(id)
    if (tally === undefined) throw new Error(`Check ${id} belongs to another grader`)
    return tally
  }
}

function withoutStar(result: CheckResult): CheckResult {
  if (result.required) return result
  const { id, name, required } = result
  return { id, name, required, status: 'skipped', message: starsLater, chain: [] }
}

const starsLater = 'Judged once every required check holds.'

function unexercised({ plan }: Trace, name: string): string {
  return `The scenario "${plan.scenario}" (seed ${plan.seed}) is meant to show this and did not: ${name}.`
}
