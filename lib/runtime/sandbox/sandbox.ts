import { channel } from 'node:diagnostics_channel'
import path from 'node:path'
import { setImmediate as soon } from 'node:timers/promises'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { WatchMode } from './ipc.ts'
import { PrioritySemaphore } from './priority-semaphore.ts'
import { Reaper } from './reaper.ts'
import { RunnerProcess } from './runner-process.ts'
import { type RunnerSearchOptions, type RunnerSearchResult, searchInRunner } from './search-in-runner.ts'
import type { Bundle } from './source-location.ts'
import { type RunListeners, runTrial } from './trial.ts'

export type SandboxRunOptions = { stopAtFailure?: boolean; shouldStop?: () => boolean } & RunListeners

/** What runs programs. In real time nothing can be searched. */
export type ProgramRunner = Pick<Sandbox, 'run'> & Partial<Pick<Sandbox, 'search'>>

/**
 * A few child processes that run learners' programs. They are started before there is anything to run, so that
 * their start-up hides behind the bundling. This stops accidents and keeps runs repeatable; it is no prison for a
 * stranger's code.
 */
export class Sandbox {
  readonly #runnerFile: string
  readonly #idle: RunnerProcess[] = []
  readonly #all = new Set<RunnerProcess>()
  readonly #turns: PrioritySemaphore
  #reservations = 0
  readonly #reaper = new Reaper(process.platform)
  #closed = false

  /** `distFolder` is where the build put runner.cjs. */
  constructor(distFolder: string, size: number) {
    this.#runnerFile = path.join(distFolder, 'runner.cjs')
    this.#turns = new PrioritySemaphore(size)
    for (let index = 0; index < size; index++) this.#idle.push(this.#newRunner())
  }

  /** The same sandbox for somebody who runs several things: they keep the place of the first among what others run. */
  reserve(): ProgramRunner {
    const turn = this.#reservations++
    return { run: (...what) => this.#run(turn, ...what), search: (...what) => this.search(...what) }
  }

  /**
   * Runs the plans, several at once, and calls `onTrace` for each in the order of the plans. When a run ends the
   * program itself (it threw, got stuck, ran out), the plans after it are not run, unless `stopAtFailure` is false;
   * nor are those after the first trace that is `isEnough`. Which runs are reported depends on the plans alone and not
   * on which runner was faster. Of several calls that go on at a time the earlier has the processes first.
   */
  async run(
    bundle: Bundle,
    plans: Plan[],
    onTrace: (trace: Trace, index: number) => void,
    options: SandboxRunOptions = {},
  ): Promise<void> {
    return this.reserve().run(bundle, plans, onTrace, options)
  }

  async #run(
    turn: number,
    bundle: Bundle,
    plans: Plan[],
    onTrace: (trace: Trace, index: number) => void,
    { stopAtFailure = true, shouldStop, ...listeners }: SandboxRunOptions = {},
  ): Promise<void> {
    const waiting = new Map<number, Trace>()
    let next = 0
    let told = 0
    let last = plans.length
    const runNext = async () => {
      if (next >= last || this.#closed) return
      const index = next++
      const trace = await this.#trial(bundle, index, plans[index] as Plan, listeners)
      if (this.#closed) return
      runEnded.publish(trace.plan)
      waiting.set(index, trace)
      if (stopAtFailure && trace.end.kind !== 'finished') last = Math.min(last, index + 1)
      // Whoever may have enough decides before another run begins.
      if (shouldStop !== undefined) tell()
    }
    const tell = () => {
      for (let trace = waiting.get(told); trace !== undefined && told < last; trace = waiting.get(told)) {
        waiting.delete(told)
        onTrace(trace, told++)
        if (shouldStop?.()) last = told
      }
    }
    const runAndTell = async () => {
      await this.#turns.run(turn, runNext)
      // The process gets its next run first, and works while this one is judged.
      await soon()
      if (!this.#closed) tell()
    }
    try {
      // All ask for their turn at once: whoever asked only when the one before is done would be behind all others.
      await Promise.all(plans.map(runAndTell))
    } catch (error) {
      last = 0
      throw this.#closed ? new Error(closed) : error
    }
    if (this.#closed) throw new Error(closed)
  }

  /** Has a program searched, in a process that does nothing else meanwhile. Ends early when the job's signal aborts. */
  async search(bundle: Bundle, job: RunnerSearchOptions): Promise<RunnerSearchResult> {
    const runner = this.#idle.pop() ?? this.#newRunner()
    runner.load(bundle.code)
    const searched = await searchInRunner(runner, job).catch((error: unknown) => {
      throw this.#closed ? new Error(closed) : error
    })
    if (this.#closed) throw new Error(closed)
    if (searched.kind === 'searched') this.#idle.push(runner)
    else runner.kill()
    return searched
  }

  /** Ends all its processes. A `run` that is going on rejects. */
  close(): void {
    this.#closed = true
    for (const runner of this.#all) runner.kill()
    this.#all.clear()
    this.#idle.length = 0
    this.#reaper.close()
  }

  async #trial(bundle: Bundle, trial: number, plan: Plan, listeners: RunListeners): Promise<Trace> {
    const runner = this.#idle.pop() ?? this.#newRunner()
    runner.load(bundle.code)
    const newRunner = (watch: WatchMode) => this.#newRunner(watch)
    const { trace, runner: free } = await runTrial({
      runner,
      createRunner: newRunner,
      bundle,
      trial,
      plan,
      ...listeners,
    })
    if (free !== undefined) this.#idle.push(free)
    return trace
  }

  #newRunner(watch?: WatchMode): RunnerProcess {
    if (this.#closed) throw new Error(closed)
    const runner = new RunnerProcess(this.#runnerFile, watch)
    this.#all.add(runner)
    this.#reaper.watch(runner.pid)
    runner.onEnd = () => {
      this.#all.delete(runner)
      this.#reaper.unwatch(runner.pid)
    }
    return runner
  }
}

/** A benchmark listens here, to time how long a run takes to reach the screen. */
const runEnded = channel('gossip-workbench:run-ended')

const closed = 'The sandbox was closed while a program ran in it.'
