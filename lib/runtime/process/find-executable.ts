import { resolve } from 'node:path'
import which from 'which'

/**
 * The extensions that Windows can start directly. The default PATHEXT also lists .JS, for Windows Script Host, which
 * would make `node` resolve to a node.js in the current folder.
 */
const windowsExtensions = '.COM;.EXE;.BAT;.CMD'

/** Returns the absolute path of an executable, given its name on the PATH or its path. Windows may add an extension. */
export function findExecutable(name: string, env: NodeJS.ProcessEnv): string | undefined {
  // A copy of `process.env` is case-sensitive, and Windows spells the variable "Path".
  const path = env.PATH ?? env.Path ?? ''
  const file = which.sync(name, { path, pathExt: windowsExtensions, nothrow: true })
  return file === null ? undefined : resolve(file)
}
