import { execFileSync } from 'node:child_process'
import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { quoteForShell } from '../../../lib/common/quote-for-shell.ts'
import { runWorkbench } from '../../cli/in-process.ts'
import { createTempDir, executable, spawnWorkbench } from '../../cli/workbench.ts'
import { addFiles } from '../track/exercises.ts'

export const git = (cwd: string, ...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
    cwd,
    encoding: 'utf8',
  })

/** Creates a Git repository with the files that identify a clone of the workbench. */
export function addClone(folder: string): string {
  addFiles(folder, {
    'package.json': '{"name":"gossip-workbench"}',
    'bin/workbench.mjs': '',
    'docs/learning.md': '',
    '.gitignore': readFileSync(new URL('../../../.gitignore', import.meta.url), 'utf8'),
  })
  git(folder, 'init', '--quiet')
  git(folder, 'add', '.')
  git(folder, 'commit', '--quiet', '--message=clone')
  return folder
}

/** A clone, with a parent folder and a home folder of its own. */
export function createMachine() {
  const root = createTempDir()
  const parent = join(root, 'my code')
  const home = join(root, 'home')
  mkdirSync(home)
  const clone = addClone(join(parent, 'clone'))
  const env = { HOME: home, USERPROFILE: home }
  async function run(args: string[], cwd = clone) {
    // `homedir` reads the process's own environment, and a process's working folder has no links in its path.
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
    const options = { cwd: realpathSync(cwd), preparesWorkspace: true }
    const { errorCode: _, ...result } = await runWorkbench(args, options).finally(() => vi.unstubAllEnvs())
    return result
  }
  /** For a race or a kill. In this process, one command's file operations never overlap another's. */
  const runProcess = (args: string[], cwd = clone, extraEnv = {}) =>
    spawnWorkbench(args, { cwd, env: { ...env, ...extraEnv } })
  const link = join(clone, 'gossip-workspace')
  return { root, parent, home, clone, link, beside: join(parent, 'gossip-workspace'), env, run, runProcess }
}

export const program = '1-naive-broadcast/1-basic-broadcast.ts'

/** Creates a workspace in which 0.1 has passed, and 1.1 has been edited. */
export function addWork(folder: string, text = '// mine\n'): void {
  const stored = (name: string) =>
    readFileSync(new URL(`../../stored/journal/3.2.3/${name}`, import.meta.url), 'utf8')
  addFiles(folder, {
    [program]: text,
    '.workbench/attempts.jsonl': stored('attempts.jsonl'),
    '.workbench/gossip-workbench.txt': stored('gossip-workbench.txt'),
  })
}

export const echoFile = '0-warm-up/1-echo.ts'

/** A program for 0.1. A wrong one replies with `reply`, which its report shows. */
export const renderEcho = (reply?: string) =>
  `export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo${reply ? `: '${reply}'` : ''} }))\n`

/** The last command line that a message suggests. */
export const findSuggestedLine = (message: string) =>
  (message.split('\n').findLast((line) => /^ {2}(cd|mv) /.test(line)) ?? 'false').replace(
    'npx workbench',
    'workbench',
  )

/** Defines `workbench` for a shell script. */
export const shellPrelude = `workbench() { ${quoteForShell(process.execPath)} ${quoteForShell(executable)} "$@"; }\n`

/** The mode and content of each file and link below `folder`, by its relative path. */
export function snapshotFolder(folder: string, prefix = ''): Record<string, string> {
  const entries = readdirSync(folder).flatMap((name) => {
    const path = join(folder, name)
    const stats = lstatSync(path)
    if (stats.isDirectory()) return Object.entries(snapshotFolder(path, `${prefix}${name}/`))
    const content = stats.isSymbolicLink() ? readlinkSync(path) : readFileSync(path, 'latin1')
    return [[prefix + name, `${stats.mode} ${content}`]]
  })
  return Object.fromEntries(entries)
}
