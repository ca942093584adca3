import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { listPrograms, solutionFile } from '../../../course/track/solutions.ts'
import type { Task } from '../../../course/track/task.ts'
import { findLearner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { recordSolution } from '../../../course/workspace/record.ts'
import type { SolutionInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: SolutionInvocation): Promise<number> {
  const task = resolveTask(name, context)
  const learner = findLearner(context)
  const passed = learner !== undefined && getTaskProgress(learner.progress, task).status === 'passed'
  if (!passed && !options.spoil)
    throw new UserError(
      'not-passed',
      `You haven't passed ${task.number} yet. Try \`npx workbench hint ${task.number}\`, or add --spoil to see the solution anyway.`,
    )
  const files = [solutionFile(task), ...(options.variants ? listPrograms(task, 'variants') : [])]
  for (const [index, file] of files.entries()) {
    if (index > 0) context.print('')
    context.print(
      formatHeader(task, relative(findPackageRoot(), file)),
      '',
      readFileSync(file, 'utf8').trimEnd(),
    )
  }
  if (learner !== undefined) {
    recordSolution(learner.workspace, { task: task.number, at: context.date() })
  }
  return 0
}

/** The header is a comment, so that the output is still a valid program. */
const formatHeader = ({ number, title }: Task, file: string) =>
  `// ${number} ${title}: ${file.replaceAll('\\', '/')}`
