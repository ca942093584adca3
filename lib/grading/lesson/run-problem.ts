import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { HarnessFailure } from '../../common/harness-failure.ts'
import { solutionsFolder } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { CheckResult } from '../../report/report.ts'
import { applyRule } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { PassedPrograms, Problem } from '../../rules/grader/lesson.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { listPlanValues } from '../../simulator/trace/integer-values.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { buildFailedResult } from '../evaluate/evaluate.ts'
import { runEarlierProgram, runOurProgram } from './programs.ts'

/** A task's problem, as it happened. `failure` has no replay ID, because the run isn't of this task's program. */
export type ProblemRun = { program: ProblemProgram; file: string; failure: CheckResult; trace: Trace }

export type ProblemProgram = { kind: 'own' | 'solution'; task: string } | { kind: 'example' }

/** Runs the problem on the learner's earlier program if that falls short, and otherwise on ours. */
export async function runProblem(
  task: Task,
  problem: Problem,
  context: { passed: PassedPrograms; sandbox: ProgramRunner },
): Promise<ProblemRun> {
  const { name, picture } = problem
  const evaluate = (run: Run) => applyRule(problem.evaluate, run)
  const plan = buildSeededPlan({ name: 'problem', plan: problem.plan }, 1)
  const describe = (program: ProblemProgram, file: string, run: Run): ProblemRun => {
    const finding = evaluate(run)
    if (finding.kind !== 'fails')
      throw new HarnessFailure(`${file} doesn't show the problem of task ${task.number}.`)
    const check = { id: 'problem', name, scenarios: [], modes: [], evaluate, ...(picture && { picture }) }
    const { replay: _, ...failure } = buildFailedResult(check, task.number, { run, finding })
    return { program, file, failure, trace: run.trace }
  }
  if (problem.task === undefined) {
    const file = getProblemFile(task)
    return describe({ kind: 'example' }, file, await runOurProgram(file, plan, context.sandbox))
  }
  const { run, file, isOwn } = await runEarlierProgram(
    problem.task,
    plan,
    context,
    // The problem's texts name its values, which a Maelstrom node may have gotten as integers.
    (own) =>
      isDeepStrictEqual(listPlanValues(own.plan), listPlanValues(plan)) && evaluate(own).kind === 'fails',
  )
  return describe({ kind: isOwn ? 'own' : 'solution', task: problem.task }, file, run)
}

/** Runs our version of the problem's design. On another seed than the problem's own, it may happen to do well. */
export async function runProblemDesign(
  task: Task,
  problem: Problem,
  seed: number,
  sandbox: ProgramRunner,
): Promise<Run> {
  const plan = buildSeededPlan({ name: 'problem', plan: problem.plan }, seed)
  if (problem.task === undefined) return runOurProgram(getProblemFile(task), plan, sandbox)
  return (await runEarlierProgram(problem.task, plan, { passed: new Map(), sandbox })).run
}

const getProblemFile = (task: Task) => path.join(solutionsFolder(task), 'problem.ts')
