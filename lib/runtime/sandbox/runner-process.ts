import { type ChildProcess, spawn } from 'node:child_process'
import { getPriority, setPriority } from 'node:os'
import path from 'node:path'
import type { Writable } from 'node:stream'
import { type Executable, toExecutable } from '../program/bundle.ts'
import {
  answerFd,
  type ProgramSettings,
  type RunnerAnswer,
  type RunnerCommand,
  type RunnerMessage,
  type WatchMode,
} from './ipc.ts'
import { runnerJitFlags } from './jit-flags.ts'
import { memoryLimitMb, tickMs } from './limits.ts'
import { type ResourceUsage, readResourceUsage } from './resource-usage.ts'

const stderrLimit = 16_384
/** A runner flushes its events every 100 ms, so ordinary lines are far shorter. */
const maxLineLength = 2 ** 26
/** Built-in functions may take a while before they can be interrupted. */
const interruptTimeoutMs = 5000

export type RunnerExit = { code: number | null; signal: string | null; stderr: string }

/** Whether the exit was caused by a signal that only another process sends, as opposed to a crash such as SIGSEGV. */
export function wasKilled({ signal }: RunnerExit): boolean {
  return ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'].includes(signal ?? '')
}

/** A child process that runs programs with a capped heap and no access to files or subprocesses. */
export class RunnerProcess {
  readonly #child: ChildProcess
  readonly #settings: ProgramSettings
  #partialLine = ''
  #stderr = ''
  #cpuMs = 0
  /** A reading can take several ticks, which then share it. */
  #pendingUsage: Promise<ResourceUsage | undefined> | undefined
  #code: string | undefined
  #exit: RunnerExit | undefined
  #onExit: (exit: RunnerExit) => void = () => {}
  /** Whether the runner finished starting up. */
  isReady = false
  /** Watchdogs use this as a liveness signal. */
  chunksReceived = 0
  /** `length` is the message's size in characters. */
  onMessage: (message: RunnerMessage, length: number) => void = () => {}
  /** Cleanup hook for the pool. Unlike `onExit`, it isn't replaced for each run. */
  onEnd: () => void = () => {}

  /** Watch mode enables `interrupt`. For `memory` it also doubles the heap, to get a stack trace before V8 aborts. */
  constructor(runnerFile: string, watch: WatchMode | undefined, settings: ProgramSettings) {
    this.#settings = settings
    const heapMb = watch === 'memory' ? 2 * memoryLimitMb : memoryLimitMb
    const flags = [...getRunnerFlags(runnerFile), `--max-old-space-size=${heapMb}`]
    if (watch !== undefined) flags.push('--trace-sigint')
    this.#child = spawn(process.execPath, [...flags, runnerFile], {
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
      env: getRunnerEnvironment(),
      windowsHide: true,
    })
    if (this.#child.pid !== undefined) lowerPriority(this.#child.pid)
    this.#child.stdout?.setEncoding('utf8').on('data', (chunk: string) => this.#read(chunk))
    this.#child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      if (this.#stderr.length < stderrLimit) this.#stderr += chunk
    })
    // Ignore writes after exit: the 'close' event reports the failure.
    this.#child.stdin?.on('error', () => {})
    this.#child.stdio[answerFd]?.on('error', () => {})
    this.#child.on('error', (error) => this.#handleExit({ code: null, signal: null, stderr: String(error) }))
    this.#child.on('close', (code, signal) => this.#handleExit({ code, signal, stderr: this.#stderr }))
  }

  /** Fires immediately if the process has already exited. */
  set onExit(listener: (exit: RunnerExit) => void) {
    this.#onExit = listener
    if (this.#exit !== undefined) listener(this.#exit)
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  /** Sets the program for subsequent runs. */
  load(program: Executable): void {
    if (program.code === this.#code) return
    this.#code = program.code
    this.send({ kind: 'program', program: toExecutable(program), ...this.#settings })
  }

  send(command: RunnerCommand): void {
    this.#child.stdin?.write(`${JSON.stringify(command)}\n`)
  }

  answer(answer: RunnerAnswer): void {
    const pipe = this.#child.stdio[answerFd] as Writable | null
    pipe?.write(`${JSON.stringify(answer)}\n`)
  }

  kill(): void {
    this.#child.kill('SIGKILL')
  }

  /** Terminates the process and returns its stack trace. On Windows, only returns an empty string. */
  async interrupt(): Promise<string> {
    if (process.platform === 'win32') return ''
    return new Promise((resolve) => {
      const timeout = setTimeout(() => this.kill(), interruptTimeoutMs)
      this.onExit = ({ stderr }) => {
        clearTimeout(timeout)
        resolve(stderr)
      }
      this.#child.kill('SIGINT')
    })
  }

  /** A watchdog calls this every `tickMs`. If the system can't tell, a runner that has started counts as busy. */
  async readUsage(): Promise<ResourceUsage> {
    this.#pendingUsage ??= readResourceUsage(this.pid)
    const measured = await this.#pendingUsage
    this.#pendingUsage = undefined
    this.#cpuMs = measured?.cpuMs ?? this.#cpuMs + (this.isReady ? tickMs : 0)
    return { cpuMs: this.#cpuMs, residentBytes: measured?.residentBytes ?? 0 }
  }

  #handleExit(exit: RunnerExit): void {
    this.#exit ??= exit
    this.#onExit(exit)
    this.onEnd()
  }

  /** Splits the output into lines. `readline` can't limit a line's length. */
  #read(chunk: string): void {
    if (this.#partialLine.length > maxLineLength) return
    this.chunksReceived++
    // Scan only the new chunk. V8 concatenates strings without copying them.
    const lines = chunk.split('\n')
    lines[0] = this.#partialLine + lines[0]
    this.#partialLine = lines.pop() as string
    for (const line of lines) this.#handleLine(line)
    if (this.#partialLine.length <= maxLineLength) return
    this.onMessage({ kind: 'internal-error', detail: 'it sent more than 64 MB at once' }, 0)
    this.kill()
  }

  #handleLine(text: string): void {
    try {
      const message = JSON.parse(text) as RunnerMessage
      if (message.kind === 'ready') this.isReady = true
      this.onMessage(message, text.length)
    } catch {
      // A compromised runner can write anything.
      this.onMessage(
        { kind: 'internal-error', detail: `it sent an invalid message: ${text.slice(0, 100)}` },
        0,
      )
    }
  }
}

/** When every core is busy, the parent should answer keys first. */
function lowerPriority(pid: number): void {
  try {
    setPriority(pid, Math.min(getPriority() + 5, 19))
  } catch {
    // The runner may have exited already, and it works at any priority.
  }
}

/** Inherits only SystemRoot, which Windows needs to start a process. */
export function getRunnerEnvironment(): NodeJS.ProcessEnv {
  const { SystemRoot } = process.env
  return { TZ: 'UTC', NODE_NO_WARNINGS: '1', ...(SystemRoot === undefined ? {} : { SystemRoot }) }
}

/** The runner may read only its own script and packages, and eval is disabled even in its host realm. */
function getRunnerFlags(runnerFile: string): string[] {
  return [
    '--permission',
    `--allow-fs-read=${runnerFile}`,
    `--allow-fs-read=${path.join(path.dirname(runnerFile), 'sandbox-packages.json')}`,
    '--disallow-code-generation-from-strings',
    // With short-lived realms, V8's background threads cost more CPU time than they save (grading 24 programs for
    // task 4.1 on two cores: 27 s with them, 21 s without).
    '--single-threaded',
    ...runnerJitFlags,
    '--min-semi-space-size=8',
  ]
}
