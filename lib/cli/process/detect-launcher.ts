import { existsSync, realpathSync } from 'node:fs'
import { delimiter, dirname, isAbsolute, join } from 'node:path'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { ignoreUserError } from '../../common/user-error.ts'
import { defaultLauncher } from '../../course/launcher.ts'
import { inspectLink } from '../../course/workspace/link.ts'
import { listAncestors } from '../../course/workspace/paths.ts'

const isWindows = process.platform === 'win32'

/** Picks the shell words that start this copy of the workbench from `cwd`. `entry` is its dist/workbench.js. */
export function detectLauncher(entry: string, cwd: string, env: NodeJS.ProcessEnv): string {
  if (env.WORKBENCH_COMMAND) return env.WORKBENCH_COMMAND
  const script = realpathSync.native(entry)
  const root = dirname(dirname(script))
  const executables = [script, join(root, 'bin', 'workbench.mjs')]
  const isOurs = (file: string) => existsSync(file) && executables.includes(realpathSync.native(file))
  // On Windows, npm installs shims instead of symlinks, so look for the package that goes with them.
  const hasPackage = (folder: string) =>
    isOurs(join(folder, 'node_modules/gossip-workbench/dist/workbench.js'))

  // npx tries the nearest project's own bins, then node_modules/.bin in each parent folder.
  const ancestors = listAncestors(cwd)
  const findNearest = (...names: string[]) =>
    ancestors.find((folder) => names.some((name) => existsSync(join(folder, name))))
  const project = findNearest('package.json', 'node_modules')
  if (project && isOurs(join(project, 'dist/workbench.js'))) return defaultLauncher
  const install = findNearest('node_modules/.bin/workbench')
  if (install && hasPackage(install)) return defaultLauncher

  // npx and `npm run` add node_modules/.bin folders to PATH, but the user's shell won't have them.
  const userPath = (env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !folder.endsWith(join('node_modules', '.bin')))
  const findOnPath = (name: string) => userPath.find((folder) => existsSync(join(folder, name)))
  const bin = findOnPath('gossip-workbench')
  if (bin && (isOurs(join(bin, 'gossip-workbench')) || hasPackage(bin))) return 'gossip-workbench'
  const link = install && ignoreUserError(() => inspectLink({ folder: install }, root))
  if (link === 'linked') return defaultLauncher

  if (isWindows) return `node "${script}"`
  return [findOnPath('node') ? 'node' : process.execPath, script].map((word) => quoteForShell(word)).join(' ')
}
