import { existsSync } from 'node:fs'
import { LRUCache } from 'lru-cache'
import { HarnessFailure } from '../../common/harness-failure.ts'
import { UserError } from '../../common/user-error.ts'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { findProgramFile, locateProgram, nameProgram } from '../../course/workspace/current-program.ts'
import { getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import { taskFilePath, type Workspace } from '../../course/workspace/workspace.ts'
import { Run } from '../../rules/checks/run.ts'
import { selectExecution } from '../../rules/grader/execution.ts'
import type { PassedPrograms } from '../../rules/grader/lesson.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import { bundleProgram, hashBundle } from '../../runtime/kinds/bundle.ts'
import type { BundleResult } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'

/** Empty if the progress can't be read, which mustn't keep the learner from a verdict. Recording reports that error. */
export function listPassedPrograms(workspace: Workspace | undefined): PassedPrograms {
  if (workspace === undefined) return new Map()
  try {
    const progress = readProgress(workspace)
    const passed = allTasks(loadTrack()).filter((task) => getTaskProgress(progress, task).status === 'passed')
    return new Map(
      passed.map((task): [string, NonNullable<ReturnType<PassedPrograms['get']>>] => {
        const { programs } = getTaskProgress(progress, task)
        const names = [...programs].flatMap(([name, { hasPassed }]) => (hasPassed ? [name] : []))
        const current = nameProgram(workspace, task, findProgramFile(workspace, task))
        const passedWith = names.includes(current)
          ? current
          : names.includes(undefined)
            ? undefined
            : names.at(-1)
        if (passedWith === undefined) return [task.number, taskFilePath(workspace, task)]
        const file = locateProgram(workspace, task, passedWith)
        const isFile = !programs.get(passedWith)?.isCommand && existsSync(file)
        return [task.number, { passedWith, file: isFile ? file : undefined }]
      }),
    )
  } catch (error) {
    if (error instanceof UserError) return new Map()
    throw error
  }
}

/** Returns undefined if the program didn't build. The run may have ended abnormally. */
export async function runProgram(
  bundled: BundleResult,
  plan: Plan,
  sandbox: ProgramRunner,
): Promise<Run | undefined> {
  if (bundled.kind !== 'built') return undefined
  const [trace] = await runBundle(sandbox, bundled.bundle, [selectExecution(bundled).adaptPlan(plan)])
  return trace && new Run(trace)
}

/** A run depends only on its program and plan, and every pass needs the same ones. The size is in events. */
const ourRuns = new LRUCache<string, Run>({
  maxSize: 200_000,
  sizeCalculation: ({ trace }) => trace.events.length + 1,
})

/** Runs one of our own programs. Throws a HarnessFailure unless it finishes. */
export async function runOurProgram(file: string, plan: Plan, sandbox: ProgramRunner): Promise<Run> {
  const bundled = await bundleProgram(file)
  const key = JSON.stringify([hashBundle(bundled), plan])
  const run = ourRuns.get(key) ?? (await runProgram(bundled, plan, sandbox))
  if (run?.trace.end.kind !== 'finished')
    throw new HarnessFailure(`${file} didn't finish the ${plan.scenario} run.`)
  ourRuns.set(key, run)
  return run
}

/**
 * Runs the learner's program for an earlier task. Runs our solution instead if their task file hasn't passed, if their
 * program no longer finishes, or if `isUsable` rejects its run.
 */
export async function runEarlierProgram(
  number: string,
  plan: Plan,
  { passed, sandbox }: { passed: PassedPrograms; sandbox: ProgramRunner },
  isUsable: (run: Run) => boolean = () => true,
): Promise<{ run: Run; file: string; isOwn: boolean }> {
  const own = passed.get(number)
  if (typeof own === 'string' && existsSync(own)) {
    const run = await runProgram(await bundleProgram(own), plan, sandbox)
    if (run?.trace.end.kind === 'finished' && isUsable(run)) return { run, file: own, isOwn: true }
  }
  const task = allTasks(loadTrack()).find((other) => other.number === number)
  if (task === undefined) throw new HarnessFailure(`There is no task ${number}.`)
  const file = solutionFile(task)
  return { run: await runOurProgram(file, plan, sandbox), file, isOwn: false }
}
