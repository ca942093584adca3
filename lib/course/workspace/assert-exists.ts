import { existsSync } from 'node:fs'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Workspace } from './workspace.ts'

/** Call before writing, so that a moved workspace isn't silently recreated at its old path. */
export function assertWorkspaceExists({ folder }: Workspace): void {
  if (existsSync(folder)) return
  const message = `The workspace ${folder} no longer exists. If you moved it, restart from its new location.`
  throw new UserError('workspace-gone', message)
}
