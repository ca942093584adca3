import { HarnessFailure } from '../../common/harness-failure.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { skip } from '../../rules/checks/finding.ts'
import { Run } from '../../rules/checks/run.ts'
import type { GradingContext } from '../../rules/grader/restrict-grader.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { evaluateRun, isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import { superviseHeavyRuns } from './heavy-runs.ts'
import { classifyRun } from './run-outcome.ts'

/**
 * Runs our solution on the plan of a generated run that failed. Returns undefined if it breaks a required check too,
 * because the plan may then ask for the impossible. Otherwise, returns the evaluation without any star that our
 * solution also misses.
 */
export async function keepIfFair(
  { task, grader, sandbox }: GradingContext,
  evaluation: RunEvaluation,
): Promise<RunEvaluation | undefined> {
  // A crash is a bug on any plan.
  if (classifyRun(evaluation) === 'fatal') return evaluation
  const reference = await bundleProgram(solutionFile(task))
  if (reference.kind === 'build-error') throw new HarnessFailure(reference.error.message)
  const [trace] = await runBundle(
    sandbox,
    reference.bundle,
    [evaluation.run.plan],
    superviseHeavyRuns(grader),
  )
  const ours = evaluateRun(grader, new Run(trace as Trace))
  // If our solution only hit a limit, as it may on a busy machine, that must not turn a failure into a pass.
  if (ours.findings.some(isRequiredFailure)) return undefined
  const missed = ours.findings.filter(({ finding }) => finding.kind === 'fails').map(({ check }) => check)
  const findings = evaluation.findings.map(({ check, finding }) => ({
    check,
    finding: missed.includes(check) ? skip('our solution misses this star in the same run') : finding,
  }))
  return { ...evaluation, findings }
}
