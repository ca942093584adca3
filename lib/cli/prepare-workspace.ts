import { ignoreUserError } from '../common/user-error.ts'
import { findPackageRoot } from '../course/track/root.ts'
import { locateWorkspace } from '../course/workspace/find.ts'
import { followClone } from '../course/workspace/follow-clone.ts'
import { trySetUpWorkspace } from '../course/workspace/set-up.ts'
import type { CliContext } from './process/context.ts'

/** These never set up the workspace: they diagnose it, grade someone else's, or are run by the shell. */
const commandsWithoutSetUp = ['doctor', 'class', 'autograde', 'complete', 'completion']

/** Runs before each command. One that needs the workspace reports any error itself. */
export function prepareWorkspace(command: string | undefined, context: CliContext): void {
  if (commandsWithoutSetUp.includes(command ?? '')) return
  const { cwd } = context
  const change = ignoreUserError(() => followClone(cwd))
  if (change) {
    context.openingNotice = `This clone now uses the workspace ${change.to}. ${change.from} is unchanged.`
    context.notify(context.openingNotice)
  }
  const workspace = ignoreUserError(() => locateWorkspace(cwd))
  if (workspace) trySetUpWorkspace(workspace, findPackageRoot())
}
