import { existsSync } from 'node:fs'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Workspace } from './workspace.ts'

/** Throws a UserError when the workspace was moved meanwhile: to write there would make another, with nothing in it. */
export function assertWorkspaceExists({ folder }: Workspace): void {
  if (!existsSync(folder)) throw new UserError('workspace-gone', isGone(folder))
}

const isGone = (folder: string) =>
  `The workspace ${folder} is not there any more. If you have moved it, start the workbench again where it is now.`
