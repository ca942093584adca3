import { relative } from 'node:path'
import { taskFilePath } from '../../../course/workspace/workspace.ts'
import type { Report } from '../../../report/report.ts'
import { findCredit, type GradedProgram } from '../../../submission/other-languages.ts'
import type { CliContext } from '../../process/context.ts'

/** If a pass doesn't count as progress, says why and how to record one. */
export function noteUnrecordedPass(program: GradedProgram, { verdict }: Report, context: CliContext): void {
  const reason = verdict === 'passed' ? explainUnrecorded(program, context.cwd) : undefined
  if (reason !== undefined) context.notify(`This pass wasn't recorded, because ${reason}`)
}

function explainUnrecorded(program: GradedProgram, cwd: string): string | undefined {
  const credit = findCredit(program, cwd)
  switch (credit.kind) {
    case 'task-file':
    case 'other-language':
      return undefined
    case 'shipped':
      return 'the program comes with the workbench.\nTo record a pass, grade your own program in your workspace.'
    case 'no-workspace':
      return 'there is no workspace here.\nTo record it, grade again in a workspace. `npx workbench start` creates one.'
    case 'other-script': {
      const taskFile = relative(cwd, taskFilePath(credit.workspace, program.task))
      return (
        "the program isn't in the task's file.\n" +
        `To record it, copy the program to ${taskFile} and grade without --file.`
      )
    }
  }
}
