// Whose progress a grading counts for. A `--bin` command isn't a source file, so it's never a task's current program.

import { dirname, resolve } from 'node:path'
import { getLanguage } from '../common/language.ts'
import { nameProgram } from '../course/workspace/current-program.ts'
import { findWorkspace, locateWorkspace } from '../course/workspace/find.ts'
import { isShipped, type TaskSubmission } from '../course/workspace/submission.ts'
import type { Workspace } from '../course/workspace/workspace.ts'
import type { Report } from '../report/report.ts'

/** `commandLine` is set for a program that runs in real time. */
export type GradedProgram = TaskSubmission & { commandLine?: string[] }

/** Whether a program's attempts count as progress, and if not, why. `program` is its name in the journal. */
export type Credit =
  | { kind: 'counts'; workspace: Workspace; program: string | undefined; isCommand: boolean }
  | { kind: 'other-script'; workspace: Workspace }
  | { kind: 'shipped' }
  | { kind: 'no-workspace' }

/** A program counts in the workspace that contains it, or else in the current one. */
export function findCredit(
  { task, file, workspace: own, commandLine = [] }: GradedProgram,
  cwd: string,
): Credit {
  if (own !== undefined)
    return { kind: 'counts', workspace: own, program: nameProgram(own, task, file), isCommand: false }
  const paths = [file, ...commandLine.map((word) => resolve(cwd, word.replace(/^--\w+=/, '')))]
  if (paths.some(isShipped)) return { kind: 'shipped' }
  const workspace = findWorkspace(dirname(file)) ?? locateWorkspace(cwd)
  if (workspace === undefined) return { kind: 'no-workspace' }
  if (commandLine.length === 0) return { kind: 'other-script', workspace }
  const isGoSource = commandLine.length === 1 && getLanguage(file) === 'go'
  return {
    kind: 'counts',
    workspace,
    program: isGoSource ? nameProgram(workspace, task, file) : commandLine.join(' '),
    isCommand: !isGoSource,
  }
}

/** Whether grading left out runs or required checks that a TypeScript program gets. */
export function isPartlyChecked({ realTime, notes = [], checks }: Report): boolean {
  return (
    realTime !== undefined ||
    notes.some(({ id }) => id === 'fewer-runs' || id === 'unreached-limits') ||
    checks.some(({ required, status, nothingToJudge }) => required && status === 'skipped' && !nothingToJudge)
  )
}
