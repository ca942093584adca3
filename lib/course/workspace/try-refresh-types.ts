import { join } from 'node:path'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { findPackageRoot } from '../track/root.ts'
import { refreshTypes } from './create.ts'
import type { Workspace } from './workspace.ts'

/** Updates the type declarations to this release. Only the editor reads them, so a failed write is ignored. */
export function tryRefreshTypes(workspace: Workspace): void {
  try {
    refreshTypes(workspace, join(findPackageRoot(), 'dist', 'types', 'gossip-workbench.d.ts'))
  } catch (error) {
    if (!(error instanceof UserError)) throw error
  }
}
