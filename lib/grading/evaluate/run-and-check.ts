// A failure found here isn't confirmed yet; see run-and-confirm.ts. Reruns of a known failure need no more than this.

import { type LazyList, mapLazily } from '../../common/lazy-list.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import { Run } from '../../rules/checks/run.ts'
import { type Execution, selectExecution } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { BatchOptions } from '../../runtime/sandbox/run-in-order.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { stopRunawaysEarly } from './early-stop.ts'
import { evaluateChecks, evaluateRun, type RunEvaluation } from './evaluate.ts'
import { limitCaps, type MaxCaps, maxCaps, superviseHeavyRuns } from './heavy-runs.ts'

/** A program, and how to run it. The optional fields are those of `GradingJob`. */
export type ProgramUnderTest = {
  program: Bundle
  /** Already adapted to the program, because callers identify its checks by reference. */
  grader: Grader
  sandbox: ProgramRunner
  execution?: Execution
  caps?: MaxCaps
  onEvent?: (event: GradeEvent) => void
  pause?: () => Promise<void>
}

export type EvaluationOptions = Omit<BatchOptions, 'beforeTrace'> & {
  /** Narrows the grader to the checks that are worth evaluating on this run. */
  selectChecks?: (run: Run) => Grader
}

/** Adapts the plans to the program, runs them concurrently under supervision, and applies the checks in plan order. */
export async function runAndCheckEach(
  subject: ProgramUnderTest,
  plans: LazyList<Plan>,
  onEvaluation: (evaluation: RunEvaluation) => void,
  { selectChecks = () => subject.grader, ...batchOptions }: EvaluationOptions,
): Promise<void> {
  const { program, grader, sandbox, pause, caps = maxCaps } = subject
  const execution = subject.execution ?? selectExecution({ kind: 'built', bundle: program })
  // The sandbox reports a trace synchronously, so a caller that needs pauses has it evaluated just beforehand.
  const evaluatedEarly = new WeakMap<Trace, RunEvaluation>()
  async function evaluateWithPauses(trace: Trace) {
    await pause?.()
    const run = new Run(trace)
    const findings: RunEvaluation['findings'] = []
    await pause?.()
    for (const finding of evaluateChecks(selectChecks(run), run)) {
      findings.push(finding)
      await pause?.()
    }
    evaluatedEarly.set(trace, { run, findings })
  }
  function evaluate(trace: Trace): RunEvaluation {
    const early = evaluatedEarly.get(trace)
    evaluatedEarly.delete(trace)
    if (early) return early
    const run = new Run(trace)
    return evaluateRun(selectChecks(run), run)
  }
  await sandbox.run(
    program,
    mapLazily(plans, (plan) => limitCaps(execution.adaptPlan(plan), caps)),
    (trace) => onEvaluation(evaluate(trace)),
    {
      ...superviseHeavyRuns(grader, caps),
      ...stopRunawaysEarly(grader, { ...subject, execution }),
      ...batchOptions,
      beforeTrace: pause && evaluateWithPauses,
    },
  )
}

/** Evaluates every plan, even after one ends abnormally. */
export async function runAndCheckAll(subject: ProgramUnderTest, plans: Plan[]): Promise<RunEvaluation[]> {
  const evaluations: RunEvaluation[] = []
  await runAndCheckEach(subject, plans, (evaluation) => evaluations.push(evaluation), {
    isFatal: () => false,
  })
  return evaluations
}

export async function runAndCheck(subject: ProgramUnderTest, plan: Plan): Promise<RunEvaluation> {
  return (await runAndCheckAll(subject, [plan]))[0] as RunEvaluation
}
