import { resolve } from 'node:path'
import { resolveTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { resolveSubmission } from '../../course/workspace/submission.ts'
import { explainAttack } from '../../playground/challenges/explain-attack.ts'
import { type JudgedReplay, judgeChallenge } from '../../playground/challenges/judge.ts'
import { getChallengeProgram } from '../../playground/challenges/prepare.ts'
import { addRecovery, findChallengeOfPlan } from '../../playground/challenges/rules.ts'
import { readPlanFile } from '../../playground/play/plan-file.ts'
import { replayAndConfirm, replayPlan } from '../../playground/play/replay-plan.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { addReplicaModel } from '../../rules/grader/replica-rules.ts'
import type { Invocation } from '../options/definition.ts'
import { withStatus } from '../printing/with-status.ts'
import { openSandbox } from './open-sandbox.ts'

/** `id` is the path as the user typed it, and `file` is the program's absolute path. */
type ResolvedPlanFile = { id: string; task: Task; file: string; rerun(): Promise<JudgedReplay> }

/** Loads the plan file in the first argument, and finds the program to run it with. */
export async function resolvePlanFile({
  args: [id = ''],
  options,
  context,
}: Invocation<{ file?: string }>): Promise<ResolvedPlanFile> {
  const { task: number, plan } = await readPlanFile(resolve(context.cwd, id))
  const task = resolveTask(number, context)
  const grader = await loadGrader(findPackageRoot(), task)
  const challenge = findChallengeOfPlan(grader, plan)
  const file =
    challenge?.program && options.file === undefined
      ? getChallengeProgram(task, challenge)
      : resolveSubmission(task, options.file, context).file
  async function rerun(): Promise<JudgedReplay> {
    const sandbox = openSandbox(context)
    // A challenge is judged on the run that its player saw.
    const replay = challenge ? replayPlan : replayAndConfirm
    const result = await replay(
      sandbox,
      { task, grader, file },
      addReplicaModel(challenge ? addRecovery(challenge, plan) : plan, grader),
    )
    context.signal.throwIfAborted()
    const { featuredRun: trace, bundle } = result
    if (!challenge || !trace || !bundle) return result
    const verdict = judgeChallenge(grader, challenge, trace)
    const explanation =
      verdict.kind === 'won' ? await explainAttack(sandbox, bundle, trace, verdict.symptom) : undefined
    return { ...result, challenge: { spec: challenge, verdict }, explanation }
  }
  return {
    id,
    task,
    file,
    rerun: () => withStatus(context, { activity: 'replaying', status: `Running ${id}` }, rerun),
  }
}
