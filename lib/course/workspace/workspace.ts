import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Language } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import { getGoFolderName, goModuleFolder } from '../track/languages.ts'
import type { Task } from '../track/task.ts'

/** The folder that holds a learner's programs, with the workbench's own state in `.workbench/`. */
export type Workspace = {
  folder: string
  /** Other tools use the folder too. The learner's work there counts, but we don't set the folder up as a project. */
  isShared?: true
}

/** The version of a workspace's layout, which its marker names. */
export const workspaceFormat = 1

export const defaultWorkspaceName = 'gossip-workspace'

/** The absolute path of the learner's file for a task, which may not exist. */
export function taskFilePath(workspace: Workspace, task: Task, language: Language = 'ts'): string {
  // Go programs share a module, so that they can import the learner's own packages.
  if (language === 'go') return join(workspace.folder, goModuleFolder, getGoFolderName(task), 'main.go')
  return join(workspace.folder, basename(dirname(task.folder)), `${basename(task.folder)}.ts`)
}

export function statePath(workspace: Workspace, ...parts: string[]): string {
  return join(workspace.folder, stateFolderName, ...parts)
}

/** We delete old files from these folders, so they must never be another tool's. */
export function cachePath(workspace: Workspace, cache: 'runs' | 'tmp', ...parts: string[]): string {
  return statePath(workspace, workspace.isShared ? `gossip-${cache}` : cache, ...parts)
}

/** The ID of the saved run that holds a task's latest report. */
export const getResultKey = (task: string) => `${task}-last`

/** A folder that has this file is a workspace. */
export function markerPath(workspace: Workspace): string {
  return statePath(workspace, 'gossip-workbench.txt')
}

export const stateFolderName = '.workbench'

/** Call before writing, so that a moved workspace isn't silently recreated at its old path. */
export function assertWorkspaceExists({ folder }: Workspace): void {
  if (existsSync(folder)) return
  const message = `The workspace ${folder} no longer exists. If you moved it, restart from its new location.`
  throw new UserError('workspace-gone', message)
}
