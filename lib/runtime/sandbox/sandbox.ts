import { setMaxListeners } from 'node:events'
import path from 'node:path'
import PQueue from 'p-queue'
import type { LazyList } from '../../common/lazy-list.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Bundle, Executable } from '../program/bundle.ts'
import type { TracedRun } from './build-trace.ts'
import type { ProgramSettings, WatchMode } from './ipc.ts'
import { getStuckAfterMs } from './limits.ts'
import { createLiveRun, type LiveRun } from './live-run.ts'
import type { RunnerResult } from './output-reader.ts'
import { Reaper } from './reaper.ts'
import { type BatchOptions, runInOrder } from './run-in-order.ts'
import { type RunListeners, runOnce, runWithRetry } from './run-with-retry.ts'
import { RunnerProcess } from './runner-process.ts'

export type SandboxRunOptions = BatchOptions & Omit<RunListeners, 'checkpoints' | 'isUnwanted'>

/** Light runs stay below this, and don't pay for decoding. */
const compressAfterBytes = 100_000

/** Real-time runners don't support `record`. */
export type ProgramRunner = Pick<Sandbox, 'run'> & Partial<Pick<Sandbox, 'record'>>

/**
 * A pool of processes that run learners' programs. They start eagerly, in parallel with bundling. The sandbox contains
 * accidents and keeps runs deterministic, but it isn't a security boundary.
 */
export class Sandbox {
  readonly #runnerFile: string
  readonly #settings: ProgramSettings
  readonly #idle: RunnerProcess[] = []
  readonly #runners = new Set<RunnerProcess>()
  readonly #queue: PQueue
  /** Counts down, because the queue runs the highest priority first. */
  #nextPriority = 0
  readonly #reaper = new Reaper(process.platform)
  #closed = false

  /** `distFolder` contains runner.cjs. */
  constructor(distFolder: string, size: number, settings: ProgramSettings = {}) {
    this.#settings = { ...settings, env: { ...settings.env } }
    this.#runnerFile = path.join(distFolder, 'runner.cjs')
    this.#queue = new PQueue({ concurrency: size })
    for (let index = 0; index < size; index++) this.#idle.push(this.#createRunner())
  }

  /**
   * Returns a runner whose calls all take priority over those of later reservations. Once `signal` aborts, they reject, so
   * canceled work can't pass for finished. The processes stay warm, except one that doesn't stop in time.
   */
  reserve(signal?: AbortSignal, { isUrgent = false } = {}): Required<ProgramRunner> {
    // Urgent runs go ahead of those that are already waiting.
    const priority = isUrgent ? Number.MAX_SAFE_INTEGER : this.#nextPriority--
    // Each pending call listens to the signal.
    if (signal) setMaxListeners(Infinity, signal)
    const unlessCanceled = async <Result>(call: () => Promise<Result>) => {
      signal?.throwIfAborted()
      const result = await call()
      signal?.throwIfAborted()
      return result
    }
    return {
      run: (...args) => unlessCanceled(() => this.#run(priority, signal, ...args)),
      record: (...args) => unlessCanceled(() => this.record(...args)),
    }
  }

  /**
   * Runs the plans concurrently and calls `onTrace` in plan order. `options` can skip the remaining plans.
   * Timing never affects which traces are reported. Earlier calls take priority over later ones.
   */
  async run(
    bundle: Bundle,
    plans: LazyList<Plan>,
    onTrace: (trace: Trace, index: number) => void,
    options: SandboxRunOptions = {},
  ): Promise<void> {
    return this.reserve().run(bundle, plans, onTrace, options)
  }

  async #run(
    priority: number,
    signal: AbortSignal | undefined,
    bundle: Bundle,
    plans: LazyList<Plan>,
    onTrace: (trace: Trace, index: number) => void,
    options: SandboxRunOptions = {},
  ): Promise<void> {
    try {
      await runInOrder({
        ...options,
        size: plans.length,
        schedule: (run) => this.#queue.add(run, { priority }),
        runPlan: (index, listeners) =>
          this.#runPlan(bundle, plans.at(index) as Plan, { ...options, ...listeners }),
        onTrace,
        signal,
        isClosed: () => this.#closed,
      })
    } catch (error) {
      if (!this.#closed) throw error
    }
    if (this.#closed) throw new Error(closedMessage)
  }

  /** Opens a run that can be extended call by call. It has a dedicated runner until it's closed. */
  openLiveRun(bundle: Bundle): LiveRun {
    return createLiveRun(
      bundle,
      (watch) => (watch ? undefined : this.#idle.pop()) ?? this.#createRunner(watch),
    )
  }

  /** Runs instrumented code once, ahead of all queued runs. See `recordCode`. */
  record(program: Executable, plan: Plan, recordsFrom?: number): Promise<RunnerResult> {
    return this.#queue.add(() => this.#record(program, plan, recordsFrom), { priority: 1 })
  }

  async #record(program: Executable, plan: Plan, recordsFrom: number | undefined): Promise<RunnerResult> {
    const runner = this.#idle.pop() ?? this.#createRunner()
    const result = await runOnce(program, {
      runner,
      plan,
      isInstrumented: true,
      // A rerun that skips ahead can be as heavy as the run itself.
      ...(recordsFrom !== undefined && { recordsFrom, compressAfterBytes }),
      heartbeatTimeoutMs: getStuckAfterMs(program.kind === 'go'),
    })
    if (this.#closed) throw new Error(closedMessage)
    if (result.kind === 'ended' && result.isReusable) this.#idle.push(runner)
    else runner.kill()
    return result.kind === 'ended' && result.isOverBufferLimit ? { ...result, kind: 'out-of-memory' } : result
  }

  /** Kills all runners. Pending calls reject. */
  close(): void {
    this.#closed = true
    for (const runner of this.#runners) runner.kill()
    this.#runners.clear()
    this.#idle.length = 0
    this.#reaper.close()
  }

  async #runPlan(bundle: Bundle, plan: Plan, listeners: RunListeners): Promise<TracedRun> {
    const runner = this.#idle.pop() ?? this.#createRunner()
    const request = { runner, plan, compressAfterBytes, ...listeners }
    const result = await runWithRetry(bundle, request, (watch) => this.#createRunner(watch))
    if (result.runner !== undefined) this.#idle.push(result.runner)
    return result
  }

  #createRunner(watch?: WatchMode): RunnerProcess {
    if (this.#closed) throw new Error(closedMessage)
    const runner = new RunnerProcess(this.#runnerFile, watch, this.#settings)
    this.#runners.add(runner)
    this.#reaper.watch(runner.pid)
    runner.onEnd = () => {
      this.#runners.delete(runner)
      this.#reaper.unwatch(runner.pid)
    }
    return runner
  }
}

const closedMessage = 'The sandbox was closed while a program was running.'
