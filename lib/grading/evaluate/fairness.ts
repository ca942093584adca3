import { HarnessFailure } from '../../common/harness-failure.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { skip } from '../../rules/checks/finding.ts'
import type { GradingContext } from '../../rules/grader/restrict-grader.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import { isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import { evaluatePlan } from './evaluate-plans.ts'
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
  const ours = await evaluatePlan(
    { grader, sandbox, program: await bundleSolution(task) },
    evaluation.run.plan,
  )
  // If our solution only hit a limit, as it may on a busy machine, that must not turn a failure into a pass.
  if (ours.findings.some(isRequiredFailure)) return undefined
  const missed = ours.findings.filter(({ finding }) => finding.kind === 'fails').map(({ check }) => check)
  const findings = evaluation.findings.map(({ check, finding }) => ({
    check,
    finding: missed.includes(check) ? skip('our solution misses this star in the same run') : finding,
  }))
  return { ...evaluation, findings }
}

export async function bundleSolution(task: Task): Promise<Bundle> {
  const bundled = await bundleProgram(solutionFile(task))
  if (bundled.kind === 'build-error') throw new HarnessFailure(bundled.error.message)
  return bundled.bundle
}
