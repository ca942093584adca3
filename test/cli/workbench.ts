import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { inject } from 'vitest'
import { loadTrack } from '../../lib/course/track/load.ts'
import { createWorkspace } from '../../lib/course/workspace/create.ts'
import { addFiles } from '../course/track/exercises.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))

/** The track that ships. */
export const track = loadTrack(repository)

/** What npm links as the command `workbench`. */
export const executable = path.join(repository, 'dist', 'workbench.js')

export const { version } = JSON.parse(readFileSync(path.join(repository, 'package.json'), 'utf8'))

/** A program of task 1.1 by its name below `solutions/`, such as "mistakes/no-dedup.ts". */
export function solutionPath(name: string): string {
  return path.join(repository, 'solutions', '1-naive-broadcast', '1-basic-broadcast', name)
}

/** Where `start` puts the learner's program for task 1.1, seen from the folder it was started in. */
export const learnerProgramPath = path.join('gossip-workspace', '1-naive-broadcast', '1-basic-broadcast.ts')

/** How a command ended. `code` is null when a signal ended it. */
export type CommandResult = { code: number | null; stdout: string; stderr: string }

/** `from` is the folder of the workbench itself, if it isn't this one. */
type LaunchOptions = {
  installDir?: string
  cwd?: string
  env?: NodeJS.ProcessEnv
  stdio?: SpawnOptions['stdio']
}

/** Runs the built command as a script would: without a terminal. */
export function runWorkbench(args: string[], where: LaunchOptions = {}): Promise<CommandResult> {
  return waitForExit(startWorkbench(args, where))
}

export function startWorkbench(
  args: string[],
  { installDir = repository, cwd = tmpdir(), env = {}, stdio }: LaunchOptions = {},
): ChildProcess {
  return spawn(process.execPath, [path.join(installDir, 'dist', 'workbench.js'), ...args], {
    cwd,
    env: { ...createCleanEnv(), ...env },
    stdio: stdio ?? ['ignore', 'pipe', 'pipe'],
  })
}

/** Collects what a command says until it ends. */
export function waitForExit(child: ChildProcess): Promise<CommandResult> {
  const ended: CommandResult = { code: null, stdout: '', stderr: '' }
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    ended.stdout += text
  })
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    ended.stderr += text
  })
  return new Promise((resolve) => child.once('close', (code) => resolve({ ...ended, code })))
}

/** Resolves when the command has said something like this on standard error. */
export function waitForStderr({ stderr }: ChildProcess, pattern: RegExp): Promise<void> {
  let heard = ''
  return new Promise((resolve, reject) => {
    stderr?.on('data', (text: string) => {
      heard += text
      if (pattern.test(heard)) resolve()
    })
    stderr?.once('end', () => reject(new Error(`never said ${pattern}, but: ${heard}`)))
  })
}

/** The environment of these tests, without what decides about colour, width and screens. */
export function createCleanEnv(): NodeJS.ProcessEnv {
  const telling =
    /^(CI|COLUMNS|NO_COLOR|FORCE_COLOR|COLORTERM|TERM|LANG|LC_.*|DEV|NODE_ENV|NODE_OPTIONS|VITEST.*)$/
  const others = Object.entries(process.env).filter(([name]) => !telling.test(name))
  return { ...Object.fromEntries(others), LANG: 'C.UTF-8', TERM: 'xterm-256color' }
}

/** A folder with these files, until all tests are done. */
export function createTempDir(files: { [path: string]: string } = {}): string {
  const folder = mkdtempSync(path.join(inject('folders'), 'folder-'))
  addFiles(folder, files)
  return folder
}

/** A folder in which somebody has started the workbench before. */
export async function createDirWithWorkspace(files: { [path: string]: string } = {}): Promise<string> {
  const folder = createTempDir(files)
  const types = path.join(repository, 'dist', 'types', 'gossip-workbench.d.ts')
  createWorkspace(path.join(folder, 'gossip-workspace'), track, { types })
  return folder
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: it is what is looked for
export const escapeSequence = /\u001b/

/** A text without the line breaks and indents that made it fit. */
export function collapseWhitespace(text: string): string {
  return text.split(/\s+/).join(' ')
}
