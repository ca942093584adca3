import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { inject } from 'vitest'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { solutionsFolder } from '../../lib/course/track/solutions.ts'
import { createWorkspace } from '../../lib/course/workspace/create.ts'
import { addFiles } from '../course/track/exercises.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))

export const track = loadTrack(repository)

export const executable = path.join(repository, 'dist', 'workbench.js')

export const { version } = JSON.parse(readFileSync(path.join(repository, 'package.json'), 'utf8'))

/** Returns the path of a task 1.1 program, such as "mistakes/no-dedup.ts". */
export function solutionPath(name: string): string {
  return programPath('1.1', name)
}

/** Returns the path of any task's program, such as "mistakes/unnumbered-acks.ts" for 4.1. */
export function programPath(task: string, name: string): string {
  return path.join(solutionsFolder(requireTask(track, task, repository)), name)
}

/** The workspace file for task 1.1, relative to the folder where `start` ran. */
export const learnerProgramPath = path.join('gossip-workspace', '1-naive-broadcast', '1-basic-broadcast.ts')

/** `code` is null if a signal killed the process. Only in-process runs set `errorCode`, from `UserError.code`. */
export type CommandResult = { code: number | null; stdout: string; stderr: string; errorCode?: string }

type LaunchOptions = {
  installDir?: string
  cwd?: string
  env?: NodeJS.ProcessEnv
  stdio?: SpawnOptions['stdio']
}

/** Runs the built CLI in a child process, without a terminal. */
export function spawnWorkbench(args: string[], options: LaunchOptions = {}): Promise<CommandResult> {
  return waitForExit(startWorkbench(args, options))
}

export function startWorkbench(
  args: string[],
  { installDir = repository, cwd = tmpdir(), env = {}, stdio }: LaunchOptions = {},
): ChildProcess {
  return spawn(
    process.execPath,
    [path.join(installDir, 'dist', 'workbench.js'), ...allowMissingBubblewrap(args)],
    {
      cwd,
      env: { ...createCleanEnv(), ...env },
      stdio: stdio ?? ['ignore', 'pipe', 'pipe'],
    },
  )
}

/** Lets `class` and `autograde` grade on a machine without bubblewrap. They still use it where it works. */
export function allowMissingBubblewrap(args: string[]): string[] {
  const isGrading = args[0] === 'autograde' || (args[0] === 'class' && args[1] !== 'merge')
  return isGrading ? args.toSpliced(1, 0, '--no-require-isolation') : args
}

export function waitForExit(child: ChildProcess): Promise<CommandResult> {
  const result: CommandResult = { code: null, stdout: '', stderr: '' }
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    result.stdout += text
  })
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    result.stderr += text
  })
  return new Promise((resolve) => child.once('close', (code) => resolve({ ...result, code })))
}

export function waitForOutput(stream: ChildProcess['stdout'], pattern: RegExp): Promise<void> {
  let output = ''
  return new Promise((resolve, reject) => {
    stream?.on('data', (text: string) => {
      output += text
      if (pattern.test(output)) resolve()
    })
    stream?.once('end', () => reject(new Error(`Expected output matching ${pattern}, but got: ${output}`)))
  })
}

/** Returns `process.env` without the variables that affect color, width and interactivity. */
export function createCleanEnv(): NodeJS.ProcessEnv {
  const excluded =
    /^(CI|COLUMNS|NO_COLOR|FORCE_COLOR|COLORTERM|TERM|LANG|LC_.*|DEV|NODE_ENV|NODE_OPTIONS|VITEST.*)$/
  const inherited = Object.entries(process.env).filter(([name]) => !excluded.test(name))
  return {
    ...Object.fromEntries(inherited),
    LANG: 'C.UTF-8',
    TERM: 'xterm-256color',
    // Otherwise each process compiles dist/ again.
    NODE_COMPILE_CACHE: path.join(inject('folders'), 'compile-cache'),
  }
}

/** Creates a folder with the given files. It's deleted after the test run. */
export function createTempDir(files: { [path: string]: string } = {}): string {
  const folder = mkdtempSync(path.join(inject('folders'), 'folder-'))
  addFiles(folder, files)
  return folder
}

export async function createDirWithWorkspace(files: { [path: string]: string } = {}): Promise<string> {
  const folder = createTempDir(files)
  createWorkspace(path.join(folder, 'gossip-workspace'), track)
  return folder
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: matches the ESC character on purpose
export const escapeSequence = /\u001b/

/** Undoes line wrapping and indentation. */
export function collapseWhitespace(text: string): string {
  return text.split(/\s+/).join(' ')
}

export function measureWidth(text: string): number {
  return Math.max(...text.split('\n').map((line) => line.length))
}
