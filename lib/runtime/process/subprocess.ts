import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { defaultCaps } from '../../simulator/trace/plan.ts'

/** What to run, and where. */
export type SpawnCommand = { program: string; args: string[]; cwd: string }

/** What a program does by itself. */
export type SubprocessListener = {
  /** A line on standard output; undefined when it is no UTF-8. */
  onStdoutLine(text: string | undefined): void
  onStderrLine(line: string): void
  /** It has ended, or does not even start, or writes without end; `how` is the rest of a sentence that begins with it. */
  onExit(how: string): void
}

const decoder = new TextDecoder('utf-8', { fatal: true })
const lineEnd = 10
/** Of a line that does not end, nobody needs more. */
const longestLog = 10_000
/** How many of its last words are told when it has ended. */
const lastLines = 5
const longestQuote = 200
/** What it wrote last may come after its end. Its pipes close then, unless a child of its own holds them. */
const lastWordsMs = 50

/** A program in a process group of its own, so that its children die with it unless they leave the group. */
export class Subprocess {
  readonly #child: ChildProcess
  readonly #ears: SubprocessListener
  readonly #said: string[] = []
  #pieces: Buffer[] = []
  #size = 0
  #waitedMs = 0
  #isOver = false
  /** Whether it has never written a line to standard output. */
  #isSilent = true
  readonly exited: Promise<void>

  constructor({ program, args, cwd }: SpawnCommand, ears: SubprocessListener) {
    this.#ears = ears
    this.#child = spawn(program, args, { cwd, stdio: 'pipe', detached: process.platform !== 'win32' })
    this.#child.stdin?.on('error', () => {})
    this.#child.stdout?.on('data', (chunk: Buffer) => this.#read(chunk))
    let rest = ''
    this.#child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      const lines = (rest + chunk).split('\n')
      rest = (lines.pop() ?? '').slice(0, longestLog)
      for (const line of lines) this.#log(line.slice(0, longestLog))
    })
    this.exited = new Promise((resolve) => {
      this.#child.once('error', (error: NodeJS.ErrnoException) => {
        this.#end(`does not start: ${error.code ?? error.message}`)
        resolve()
      })
      this.#child.once('exit', (code, signal) => {
        resolve()
        const how = signal === null ? `with exit code ${code}` : `by signal ${signal}`
        const end = () => {
          if (rest !== '') this.#log(rest)
          this.#end(`ended ${how}${this.#lastWords()}${code === 0 && this.#isSilent ? exportsPerhaps : ''}`)
          // A child that left the process group may hold the pipes open, which would keep the workbench from exiting.
          for (const pipe of this.#child.stdio) pipe?.destroy()
        }
        this.#child.once('close', end)
        // On a busy machine the timer may be due before the pipes were read: that comes before an immediate.
        setTimeout(() => setImmediate(end), lastWordsMs).unref()
      })
    })
  }

  /** What to name to `kill`, to end the program and all that it has started. */
  get processGroup(): number | undefined {
    const { pid } = this.#child
    return pid === undefined || process.platform === 'win32' ? pid : -pid
  }

  /** How long it has waited for a processor since this was last asked. Linux tells that (sched-stats); elsewhere 0. */
  sampleCpuWaitMs(): number {
    const before = this.#waitedMs
    try {
      this.#waitedMs = Number(readFileSync(`/proc/${this.#child.pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6
    } catch {
      // It has ended, or this isn't Linux.
    }
    return this.#waitedMs - before
  }

  write(line: string): void {
    this.#child.stdin?.write(`${line}\n`)
  }

  /** Signals the program and all that it has started. */
  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    if (name === 'SIGKILL') this.#isOver = true
    signalGroup(this.processGroup, name)
  }

  /** What may explain a missing answer, as the end of a sentence. */
  describeSilence(): string {
    const hint = this.#size > 0 ? noLineEnd : this.#isSilent ? unflushed : ''
    return hint + (this.#said.length === 0 ? '' : this.#lastWords())
  }

  #read(chunk: Buffer): void {
    if (this.#isOver) return
    let from = 0
    for (let to = chunk.indexOf(lineEnd); to !== -1; to = chunk.indexOf(lineEnd, from)) {
      this.#pieces.push(chunk.subarray(from, to))
      this.#take(Buffer.concat(this.#pieces))
      this.#pieces = []
      this.#size = 0
      from = to + 1
    }
    this.#pieces.push(chunk.subarray(from))
    this.#size += chunk.length - from
    if (this.#size > defaultCaps.messageBytes) this.#end(tooLong)
  }

  #take(line: Buffer): void {
    this.#isSilent = false
    if (this.#isOver) return
    let text: string | undefined
    try {
      text = decoder.decode(line)
    } catch {
      text = undefined
    }
    this.#ears.onStdoutLine(text)
  }

  #log(line: string): void {
    this.#said.push(line)
    if (this.#said.length > lastLines) this.#said.shift()
    if (!this.#isOver) this.#ears.onStderrLine(line)
  }

  #lastWords(): string {
    const said = this.#said.map((line) => line.trim().slice(0, longestQuote)).filter((line) => line !== '')
    return said.length === 0
      ? ' and said nothing on standard error'
      : `. The last it said on standard error: ${said.join(' | ')}`
  }

  #end(how: string): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#ears.onExit(how)
  }
}

export function signalGroup(group: number | undefined, name: NodeJS.Signals): void {
  if (group === undefined) return
  try {
    process.kill(group, name)
  } catch {
    // Nobody is there any more.
  }
}

const exportsPerhaps =
  '. If it exports a function, as the programs of the workbench do, name it with --file instead of --bin'
const noLineEnd = '. What it wrote to standard output has no newline at its end'
const unflushed = '. Nothing came on its standard output: flush it after every line'
const tooLong = `wrote a line of more than ${defaultCaps.messageBytes.toLocaleString('en-US')} bytes to standard output; a message may have so many`
