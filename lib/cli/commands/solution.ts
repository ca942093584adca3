import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { findPackageRoot } from '../../course/track/root.ts'
import { listPrograms, solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { getTaskProgress } from '../../course/workspace/progress.ts'
import { recordSolution } from '../../course/workspace/record.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Invocation } from '../command.ts'
import { findLearner } from '../learner.ts'
import { resolveTask } from '../resolve-task.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const task = resolveTask(name, context)
  const learner = findLearner(context)
  const passed = learner !== undefined && getTaskProgress(learner.progress, task).status === 'passed'
  if (!passed && !options.spoil) throw new UserError('not-passed', notPassed(task))
  const files = [solutionFile(task), ...(options.variants ? listPrograms(task, 'variants') : [])]
  for (const [index, file] of files.entries()) {
    if (index > 0) context.print('')
    context.print(header(task, relative(findPackageRoot(), file)), '', readFileSync(file, 'utf8').trimEnd())
  }
  if (learner !== undefined) {
    recordSolution(learner.workspace, { task: task.number, at: context.date() })
  }
  return 0
}

/** A comment, so that what is printed is a program still. */
const header = ({ number, title }: Task, file: string) =>
  `// ${number} ${title}: ${file.replaceAll('\\', '/')}`
const notPassed = ({ number }: Task) =>
  `You have not passed ${number} yet. Try \`npx workbench hint ${number}\`, or see the solution all the same with --spoil.`
