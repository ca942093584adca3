// Progress for programs that can't be a task's workspace file: Go source and `--bin` commands.

import { dirname, join, relative, resolve } from 'node:path'
import { findPackageRoot } from '../course/track/root.ts'
import { findWorkspace, locateWorkspace } from '../course/workspace/find.ts'
import { listAncestors, resolveLinks } from '../course/workspace/paths.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import type { Workspace } from '../course/workspace/workspace.ts'
import type { Report } from '../report/report.ts'

/** `commandLine` is set for `--bin`. */
export type GradedProgram = TaskSubmission & { commandLine?: string[] }

/** Whether a program's attempts count as progress, and if not, why. */
export type Credit =
  | { kind: 'task-file'; workspace: Workspace }
  | { kind: 'other-language'; workspace: Workspace; program: string }
  /** JavaScript counts only in the task's file. Other scripts may be experiments, or copies of our programs. */
  | { kind: 'other-script'; workspace: Workspace }
  | { kind: 'shipped' }
  | { kind: 'no-workspace' }

/** A program counts in the workspace that contains it, or else in the current one. */
export function findCredit({ file, workspace: own, commandLine }: GradedProgram, cwd: string): Credit {
  if (own !== undefined) return { kind: 'task-file', workspace: own }
  const solutions = resolveLinks(join(findPackageRoot(), 'solutions'))
  const paths = [file, ...(commandLine ?? []).map((word) => resolve(cwd, word.replace(/^--\w+=/, '')))]
  if (paths.some((path) => listAncestors(resolveLinks(path)).includes(solutions))) return { kind: 'shipped' }
  const workspace = findWorkspace(dirname(file)) ?? locateWorkspace(cwd)
  if (workspace === undefined) return { kind: 'no-workspace' }
  if (commandLine === undefined && !file.endsWith('.go')) return { kind: 'other-script', workspace }
  const program = commandLine?.join(' ') ?? relative(workspace.folder, file)
  return { kind: 'other-language', workspace, program }
}

/** Returns undefined if the program's attempts aren't recorded. */
export function findProgressWorkspace(program: GradedProgram, cwd: string): Workspace | undefined {
  const credit = findCredit(program, cwd)
  return credit.kind === 'task-file' || credit.kind === 'other-language' ? credit.workspace : undefined
}

/** Whether grading left out runs or required checks that a TypeScript program gets. */
export function isPartlyChecked({ realTime, notes = [], checks }: Report): boolean {
  return (
    realTime !== undefined ||
    notes.some(({ id }) => id === 'fewer-runs' || id === 'unreached-limits') ||
    checks.some(({ required, status, nothingToJudge }) => required && status === 'skipped' && !nothingToJudge)
  )
}
