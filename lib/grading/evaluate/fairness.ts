// A generated or shrunk plan may ask for the impossible, so a failure on it counts only if our solution does better.

import { HarnessFailure } from '../../common/harness-failure.ts'
import { starsFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { skip } from '../../rules/checks/finding.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { evaluateCheck, type RunEvaluation } from './evaluate.ts'
import { type ProgramUnderTest, runAndCheck } from './run-and-check.ts'
import { classifyRun } from './run-outcome.ts'

export type GradingContext = { task: Task; grader: Grader; sandbox: ProgramRunner }

/**
 * Runs our solution on a plan. A check neither passes nor fails if the run only hit a limit, as it may on a busy machine.
 * A check that had nothing to judge passes.
 */
export async function trySolution(solution: ProgramUnderTest, plan: Plan) {
  const { run, findings } = await runAndCheck(solution, plan)
  const findKind = (check: Check) => findings.find((other) => other.check === check)?.finding.kind
  return {
    fails: (check: Check) => findKind(check) === 'fails',
    passes(check: Check): boolean {
      const kind = findKind(check)
      if (run.trace.end.kind !== 'finished' || kind === undefined || kind === 'fails') return false
      return kind === 'holds' || evaluateCheck(check, run).kind === 'holds'
    },
  }
}

/** Returns undefined if our solution also fails a required check. Otherwise, skips any star that it also misses. */
export async function keepIfFair(
  { task, grader, sandbox }: GradingContext,
  evaluation: RunEvaluation,
): Promise<RunEvaluation | undefined> {
  // A crash is a bug on any plan.
  if (classifyRun(evaluation) === 'fatal') return evaluation
  const ours = await trySolution(
    { grader, sandbox, program: await bundleSolution(task) },
    evaluation.run.plan,
  )
  if (grader.checks.some((check) => !check.isStar && ours.fails(check))) return undefined
  const findings = evaluation.findings.map(({ check, finding }) => ({
    check,
    finding: ours.fails(check) ? skip('our solution misses this star in the same run') : finding,
  }))
  return { ...evaluation, findings }
}

/** For a shrunk plan, keeps only the checks that apply at any size and that our solution passes, and drops the coverage goals. */
export async function restrictGraderToPlan(
  { task, grader, sandbox }: GradingContext,
  plan: Plan,
): Promise<Grader> {
  if (plan.shrunkFrom === undefined) return grader
  const ours = await trySolution({ grader, sandbox, program: await bundleSolution(task) }, plan)
  // Looking into a missed star must not cost a program its pass.
  const isForStar = grader.checks.some(({ id, isStar }) => isStar && id === plan.shrunkFor?.check)
  const isRelevant = ({ id, modes }: Check) =>
    id === plan.shrunkFor?.check || (!isForStar && !modes.includes('no-shrink'))
  const applies = (check: Check) => isRelevant(check) && ours.passes(check)
  return {
    ...grader,
    checks: grader.checks.map((check) => (applies(check) ? check : { ...check, scenarios: [] })),
    scenarios: grader.scenarios.map((scenario) => ({ ...scenario, coverageGoals: [] })),
  }
}

/** This is our program for the stars, because one that misses a star would excuse every program that misses it too. */
export async function bundleSolution(task: Task): Promise<Bundle> {
  const bundled = await bundleProgram(starsFile(task))
  if (bundled.kind === 'build-error') throw new HarnessFailure(bundled.error.message)
  return bundled.bundle
}
