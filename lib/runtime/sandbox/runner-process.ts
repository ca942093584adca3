import { type ChildProcess, spawn } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import type { RunnerCommand, RunnerMessage, WatchMode } from './ipc.ts'
import { memoryLimitMb } from './limits.ts'

const stderrLimit = 16_384
/** Built-in functions may take a while before they can be interrupted. */
const interruptedWithinMs = 5000

/** How a runner ended by itself. */
export type RunnerExit = { code: number | null; signal: string | null; stderr: string }

/** What a process has used up: its time on a processor, and the memory it holds. */
export type ResourceUsage = { cpuMs: number; residentBytes: number }

/** A child process that runs programs, contained: no files but its own, no children, a capped heap. */
export class RunnerProcess {
  readonly #child: ChildProcess
  /** The pieces of a line that is still coming. */
  #pieces: string[] = []
  #stderr = ''
  #code: string | undefined
  #exit: RunnerExit | undefined
  #onExit: (exit: RunnerExit) => void = () => {}
  /** Whether it ever came so far as to take orders. */
  isReady = false
  /** Grows whenever it says something. */
  chunksReceived = 0
  onMessage: (word: RunnerMessage) => void = () => {}
  /** Called when the process is gone, however it ended. */
  onEnd: () => void = () => {}

  /** One that is watched may be interrupted, and may hold more memory than a run may: it is to be caught in the act. */
  constructor(runnerFile: string, watch: WatchMode | undefined) {
    const heap = watch === 'memory' ? 2 * memoryLimitMb : memoryLimitMb
    const flags = [...containment(runnerFile), `--max-old-space-size=${heap}`]
    if (watch !== undefined) flags.push('--trace-sigint')
    this.#child = spawn(process.execPath, [...flags, runnerFile], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: runnerEnvironment(),
      windowsHide: true,
    })
    this.#child.stdout?.setEncoding('utf8').on('data', (chunk: string) => this.#read(chunk))
    this.#child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      if (this.#stderr.length < stderrLimit) this.#stderr += chunk
    })
    // Its death is told by 'close'; a write that comes too late is no news.
    this.#child.stdin?.on('error', () => {})
    this.#child.on('error', (error) => this.#ended({ code: null, signal: null, stderr: String(error) }))
    this.#child.on('close', (code, signal) => this.#ended({ code, signal, stderr: this.#stderr }))
  }

  /** Called when it has ended by itself, at once if it has already. */
  set onExit(hear: (exit: RunnerExit) => void) {
    this.#onExit = hear
    if (this.#exit !== undefined) hear(this.#exit)
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  /** Gives it the program that its next trials run, unless it has that. */
  load(code: string): void {
    if (code === this.#code) return
    this.#code = code
    this.send({ kind: 'program', code })
  }

  send(order: RunnerCommand): void {
    this.#child.stdin?.write(`${JSON.stringify(order)}\n`)
  }

  kill(): void {
    this.#child.kill('SIGKILL')
  }

  /** Ends it and returns where it was, as a stack trace; empty when the system has no way to ask. */
  async interrupt(): Promise<string> {
    if (process.platform === 'win32') return ''
    return new Promise((resolve) => {
      const patience = setTimeout(() => this.kill(), interruptedWithinMs)
      this.onExit = ({ stderr }) => {
        clearTimeout(patience)
        resolve(stderr)
      }
      this.#child.kill('SIGINT')
    })
  }

  /** Where the platform tells (Linux); undefined elsewhere. */
  async readUsage(): Promise<ResourceUsage | undefined> {
    try {
      const stat = await readFile(`/proc/${this.#child.pid}/stat`, 'utf8')
      // The name, which comes second and in brackets, may hold spaces (proc_pid_stat(5)).
      const fields = stat
        .slice(stat.lastIndexOf(')') + 2)
        .split(' ')
        .map(Number)
      const [user = 0, system = 0] = fields.slice(11)
      return { cpuMs: (user + system) * 10, residentBytes: (fields[21] ?? 0) * 4096 }
    } catch {
      return undefined
    }
  }

  #ended(exit: RunnerExit): void {
    this.#exit ??= exit
    this.#onExit(exit)
    this.onEnd()
  }

  #read(chunk: string): void {
    this.chunksReceived++
    const lines = chunk.split('\n')
    const rest = lines.pop() as string
    for (const end of lines) {
      // Joined once: to add each piece to the line so far would copy a long line again and again.
      this.#pieces.push(end)
      const text = this.#pieces.join('')
      this.#pieces = []
      this.#take(text)
    }
    if (rest !== '') this.#pieces.push(rest)
  }

  #take(text: string): void {
    try {
      const word = JSON.parse(text) as RunnerMessage
      if (word.kind === 'ready') this.isReady = true
      this.onMessage(word)
    } catch {
      // Whoever has taken over the process says what it likes.
      this.onMessage({ kind: 'bug', detail: nonsense(text) })
    }
  }
}

/** Nothing of the learner's environment, save what Windows needs to start a process at all. */
function runnerEnvironment(): NodeJS.ProcessEnv {
  const { SystemRoot } = process.env
  return { TZ: 'UTC', NODE_NO_WARNINGS: '1', ...(SystemRoot === undefined ? {} : { SystemRoot }) }
}

/**
 * What holds of every process that runs a program: it may read its own file and do nothing else to the system, and no
 * code is made from texts in it, not even in the host's own realm.
 */
function containment(runnerFile: string): string[] {
  const isNamed = process.allowedNodeEnvironmentFlags.has('--permission')
  return [
    isNamed ? '--permission' : '--experimental-permission',
    `--allow-fs-read=${runnerFile}`,
    '--disallow-code-generation-from-strings',
    // V8's helper threads compile and collect for one short-lived realm after another, and cost a quarter more processor
    // time than they save (24 gradings of 4.1's programs on two cores: 27 s with them, 21 s without).
    '--single-threaded',
    // Inlining makes the compiler work three times as long, and a grading is over before that pays.
    '--no-turbo-inlining',
    '--min-semi-space-size=8',
  ]
}

function nonsense(text: string): string {
  return `it said what makes no sense: ${text.slice(0, 100)}`
}
