import { isUtf8 } from 'node:buffer'
import type { ChildProcess } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { describeExit } from '../../../runtime/process/describe-exit.ts'
import { getGroupId, killGroup, signalGroup, spawnGroup } from '../../../runtime/process/process-group.ts'
import { defaultCaps } from '../../../simulator/trace/plan.ts'
import { StderrExcerpt } from './stderr-excerpt.ts'

/** `env` overrides variables of our own environment. */
export type SpawnCommand = { program: string; args: string[]; cwd: string; env?: NodeJS.ProcessEnv }

export type SubprocessListener = {
  /** `text` is undefined if the line isn't valid UTF-8. */
  onStdoutLine(text: string | undefined): void
  onStderrLine(line: string): void
  /** Also called for a spawn failure or an oversized line. `description` has no subject: "exited with code 1". */
  onExit(description: string): void
}

const decoder = new TextDecoder('utf-8')
const newlineByte = 10
const maxLogLineLength = 10_000
/** How long to wait for buffered output after exit, if a grandchild keeps the pipes open. */
const drainTimeoutMs = 50

/** A program in a process group of its own, so that its children die with it unless they leave the group. */
export class Subprocess {
  readonly #child: ChildProcess
  readonly #listener: SubprocessListener
  readonly #stderr = new StderrExcerpt()
  #lineChunks: Buffer[] = []
  #lineBytes = 0
  #waitedMs = 0
  #hasEnded = false
  /** True until the first complete line on stdout. */
  #isSilent = true
  #killed: Promise<unknown> | undefined
  readonly #exited: Promise<void>

  constructor({ program, args, cwd, env }: SpawnCommand, listener: SubprocessListener) {
    this.#listener = listener
    this.#child = spawnGroup(program, args, { cwd, env: { ...process.env, ...env }, stdio: 'pipe' })
    this.#child.stdin?.on('error', () => {})
    this.#child.stdout?.on('data', (chunk: Buffer) => this.#read(chunk))
    let partialLine = ''
    this.#child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (partialLine + chunk).split('\n')
      partialLine = (lines.pop() ?? '').slice(0, maxLogLineLength)
      for (const line of lines) this.#log(line.slice(0, maxLogLineLength))
    })
    this.#exited = new Promise((resolve) => {
      this.#child.once('error', (error: NodeJS.ErrnoException) => {
        this.#end(`failed to start: ${error.code ?? error.message}`)
        resolve()
      })
      this.#child.once('exit', (code, signal) => {
        resolve()
        const end = () => {
          if (partialLine !== '') this.#log(partialLine)
          const hint = code === 0 && this.#isSilent ? describeEarlyExit(args) : ''
          this.#end(`${describeExit(code, signal)}${this.#describeStderr()}${hint}`)
          // A child that left the process group may hold the pipes open, which would keep the workbench from exiting.
          for (const pipe of this.#child.stdio) pipe?.destroy()
        }
        this.#child.once('close', end)
        // Under load, the timer can fire before the pipes are read. setImmediate runs after pending I/O.
        setTimeout(() => setImmediate(end), drainTimeoutMs).unref()
      })
    })
  }

  /** The ID to pass to `process.kill` to signal the whole group. */
  get processGroup(): number | undefined {
    return getGroupId(this.#child)
  }

  /** Time spent waiting for a CPU since the last call. Always 0 outside Linux. */
  sampleCpuWaitMs(): number {
    const before = this.#waitedMs
    try {
      this.#waitedMs = Number(readFileSync(`/proc/${this.#child.pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6
    } catch {
      // The process has exited, or this isn't Linux.
    }
    return this.#waitedMs - before
  }

  write(line: string): void {
    this.#child.stdin?.write(`${line}\n`)
  }

  /** Kills the whole process group, and resolves when the program has exited. */
  async kill(): Promise<void> {
    this.#hasEnded = true
    this.#killed ??= Promise.all([killGroup(this.processGroup), this.#exited])
    await this.#killed
  }

  /** Pauses or resumes the whole process group. */
  signal(name: 'SIGSTOP' | 'SIGCONT'): void {
    signalGroup(this.processGroup, name)
  }

  /** Hints to append to an error about a missing reply. */
  describeSilence(): string {
    const hint = this.#lineBytes > 0 ? newlineHint : this.#isSilent ? flushHint : ''
    return hint + (this.#stderr.lines.length === 0 ? '' : this.#describeStderr())
  }

  #read(chunk: Buffer): void {
    if (this.#hasEnded) return
    let from = 0
    for (let to = chunk.indexOf(newlineByte); to !== -1; to = chunk.indexOf(newlineByte, from)) {
      this.#lineChunks.push(chunk.subarray(from, to))
      this.#emitLine(Buffer.concat(this.#lineChunks))
      this.#lineChunks = []
      this.#lineBytes = 0
      from = to + 1
    }
    this.#lineChunks.push(chunk.subarray(from))
    this.#lineBytes += chunk.length - from
    if (this.#lineBytes > defaultCaps.messageBytes)
      this.#end(
        `wrote a line to stdout that exceeds the ${defaultCaps.messageBytes.toLocaleString('en-US')}-byte message limit`,
      )
  }

  #emitLine(line: Buffer): void {
    this.#isSilent = false
    if (this.#hasEnded) return
    this.#listener.onStdoutLine(isUtf8(line) ? decoder.decode(line) : undefined)
  }

  #log(line: string): void {
    this.#stderr.add(line)
    if (!this.#hasEnded) this.#listener.onStderrLine(line)
  }

  #describeStderr(): string {
    const { lines } = this.#stderr
    return lines.length === 0
      ? ' and wrote nothing to stderr'
      : `. Last output on stderr: ${lines.join(' | ')}`
  }

  #end(description: string): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#listener.onExit(description)
  }
}

function describeEarlyExit(args: string[]): string {
  return args.some((arg) => /\.[mc]?[jt]s$/i.test(arg))
    ? '. A node must keep reading messages from stdin. ' +
        'A program that exports a function needs the simulator: use `grade --file`, or `test` without --real'
    : '. A node must keep running, read messages from stdin and reply on stdout'
}

const newlineHint = ". Its output on stdout doesn't end with a newline"
const flushHint = '. Nothing arrived on its stdout: flush after every line'
