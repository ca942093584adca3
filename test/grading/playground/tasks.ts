import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { Run } from '../../../lib/grading/checks/run.ts'
import type { Grader } from '../../../lib/grading/grader/grader.ts'
import { bundleProgram } from '../../../lib/runtime/build/bundle.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { withSandbox } from '../../../lib/testing/shared-sandbox.ts'

type SolvedTask = { number: string; grader: Grader; runSolution(plan: Plan): Promise<Run> }

const root = new URL('../../../', import.meta.url)
const listNumbered = (folder: string) => readdirSync(new URL(folder, root)).filter((name) => /^\d/.test(name))

async function loadTask(part: string, task: string): Promise<SolvedTask> {
  const { default: grader } = await import(new URL(`exercises/${part}/${task}/grader.ts`, root).href)
  const built = await bundleProgram(fileURLToPath(new URL(`solutions/${part}/${task}/solution.ts`, root)))
  if (built.kind !== 'built') throw new Error(built.problem.message)
  return {
    number: `${Number.parseInt(part, 10)}.${Number.parseInt(task, 10)}`,
    grader,
    // Several solutions are asynchronous, so they can't run in this process.
    async runSolution(plan) {
      const traces: Trace[] = []
      await withSandbox((sandbox) => sandbox.run(built.bundle, [plan], (trace) => traces.push(trace)))
      const trace = traces[0] as Trace
      return new Run(trace)
    },
  }
}

export const tasks = await Promise.all(
  listNumbered('exercises').flatMap((part) =>
    listNumbered(`exercises/${part}`).map((task) => loadTask(part, task)),
  ),
)

export function getTask(number: string): SolvedTask {
  return tasks.find((task) => task.number === number) as SolvedTask
}
