import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import type { RunEvaluation } from '../../../lib/grading/evaluate/evaluate.ts'
import { runAndConfirm } from '../../../lib/grading/evaluate/run-and-confirm.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { toRunIndex } from '../../../lib/rules/scenarios/run-seeds.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { control } from '../defects/control.ts'
import type { Defect } from '../defects/defect.ts'
import type { Cell } from './cells.ts'
import { injectDefect } from './inject.ts'

type Verdict = Pick<Cell, 'result' | 'failure'>

/** `ms` is the wall time to simulate and check the run. */
export type Outcome = Verdict & { plan: Plan; events: number; ms: number }

/**
 * Returns a function that judges a defect on the runs of `grade --seed`. It stops at the first
 * run that catches the defect, unless `runsAll` is set. `recorded` affects only the order of the runs, and a gap's `why`.
 */
export async function createJudge(sandbox: ProgramRunner, task: Task, seed: number) {
  const grader = await loadGrader(findPackageRoot(), task)
  const plans = planRuns(grader, seed).map(({ plan }) => plan)
  const required = { ...grader, checks: grader.checks.filter(({ isStar }) => !isStar) }
  const controlBundle = await injectDefect(task, control)
  const controlOutcomes = new Map<Plan, Outcome>()

  async function run(bundle: Bundle, plan: Plan): Promise<Outcome> {
    const startedAt = performance.now()
    const evaluation = await runAndConfirm({ task, grader: required, sandbox, program: bundle }, plan)
    const events = evaluation?.run.trace.events.length ?? 0
    return { ...toVerdict(evaluation), plan, events, ms: Math.round(performance.now() - startedAt) }
  }

  async function runControl(plan: Plan): Promise<Outcome> {
    const outcome = controlOutcomes.get(plan) ?? (await run(controlBundle, plan))
    controlOutcomes.set(plan, outcome)
    if (outcome.result === 'passed') return outcome
    return { ...outcome, result: 'error', failure: `the control failed: ${outcome.failure}` }
  }

  /** A failure is due to the defect only if the control passes the same run. */
  async function runDefect(bundle: Bundle, plan: Plan): Promise<Outcome> {
    const outcome = await run(bundle, plan)
    if (outcome.result !== 'caught') return outcome
    const baseline = await runControl(plan)
    return baseline.result === 'passed' ? outcome : baseline
  }

  return async function judge(defect: Defect, recorded: Cell[], { runsAll = false } = {}) {
    const bundle = defect === control ? undefined : await injectDefect(task, defect)
    const row = recorded.filter((cell) => cell.defect === defect.name)
    const previous = row.find((cell) => cell.task === task.number)
    const outcomes: Outcome[] = []
    for (const plan of sortLikeliestFirst(plans, previous, row)) {
      const outcome = await (bundle ? runDefect(bundle, plan) : runControl(plan))
      outcomes.push(outcome)
      if (outcome.result === 'caught' && !runsAll) break
    }
    const decisive =
      outcomes.find(({ result }) => result === 'caught') ?? outcomes.find(({ result }) => result === 'error')
    const cell: Cell = {
      defect: defect.name,
      task: task.number,
      result: decisive?.result ?? 'passed',
      scenario: decisive?.plan.scenario ?? '',
      seed: String(decisive?.plan.seed ?? ''),
      failure: decisive?.failure ?? '',
      why: decisive ? '' : (previous?.why ?? ''),
    }
    return { cell, outcomes }
  }
}

function toVerdict(evaluation: RunEvaluation | undefined): Verdict {
  if (evaluation === undefined) return { result: 'error', failure: 'our solution failed too' }
  const { end } = evaluation.run.trace
  if (end.kind !== 'finished')
    return { result: 'error', failure: end.kind === 'threw' ? end.error : end.kind }
  for (const { check, finding } of evaluation.findings) {
    if (finding.kind !== 'fails') continue
    const result = finding.reason === 'uninterpretable-run' ? 'error' : 'caught'
    return { result, failure: `${check.id}: ${finding.reason}` }
  }
  return { result: 'passed', failure: '' }
}

/** The recorded run comes first, then the rest of its scenario, and then the scenarios that caught the defect in other tasks. */
function sortLikeliestFirst(plans: Plan[], previous: Cell | undefined, row: Cell[]): Plan[] {
  function rank({ scenario, seed, limit }: Plan): number {
    // A run's kind follows from its position in the grading, whatever the grading's seed.
    const isSameRun = (cell: Cell) => toRunIndex(Number(cell.seed)) === toRunIndex(seed)
    if (scenario === previous?.scenario) return isSameRun(previous) ? 0 : 1
    if (row.some((cell) => cell.scenario === scenario && isSameRun(cell))) return 2
    if (!row.some((cell) => cell.scenario === scenario)) return 5
    // A limit has one run, whereas a generated scenario has dozens.
    return limit ? 3 : 4
  }
  return plans.toSorted((a, b) => rank(a) - rank(b))
}
