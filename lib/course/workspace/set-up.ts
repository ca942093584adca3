import { existsSync } from 'node:fs'
import { ignoreUserError } from '../../common/user-error.ts'
import { linkWorkspace } from './link.ts'
import { isLink } from './paths.ts'
import { statePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** These go in `.workbench/`, where they override the learner's own rules without changing those files. */
const gitRules = {
  '.gitattributes': `# A merge keeps the lines of both branches. The workbench sorts the journal, and rewrites the types.
/attempts.jsonl merge=union
/types/* merge=union
/link/* text eol=lf
`,
  '.gitignore': '/runs/\n/tmp/\n/attacks/local/\n/link/local/\n',
}

/** Sets up a new, cloned or moved workspace for Git and npm. Throws a UserError on failure. */
export function setUpWorkspace(workspace: Workspace, installation: string): void {
  for (const [name, text] of Object.entries(gitRules)) {
    const path = statePath(workspace, name)
    if (!existsSync(path) && !isLink(path)) writeFileAtomic(workspace, path, text, { durable: false })
  }
  linkWorkspace(workspace, installation)
}

/** For commands that also work in a read-only workspace. `doctor` reports a link that stays broken. */
export function trySetUpWorkspace(workspace: Workspace, installation: string): void {
  if (workspace.isShared) return
  ignoreUserError(() => setUpWorkspace(workspace, installation))
}
