import { setImmediate } from 'node:timers/promises'
import { createCutoffEnd } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { WatchMode } from './ipc.ts'
import { getStuckAfterMs, maxResidentBytes, memoryLimitBytes, tickMs } from './limits.ts'
import { cutOff, type OutputReader, type RunnerStatus } from './output-reader.ts'
import type { ResourceUsage } from './resource-usage.ts'
import type { RunnerProcess } from './runner-process.ts'

/** Most unwanted runs end within this time, which saves starting a new runner. */
const maxUnwantedMs = 400
/** How long a runner may go without output or CPU use. Long enough to outlast a stall of the whole machine. */
const idleAfterMs = 60_000

/** A caller's say in when to give up on a runner. */
export type WatchdogPolicy = {
  /** Limits the memory of the runner and this process together. */
  maxTotalBytes?: number
  /** Called periodically. If it keeps returning true, the run is abandoned. */
  isUnwanted?: (() => boolean) | undefined
  /**
   * Called with the run so far when a call exceeds `heartbeatTimeoutMs`. `diagnose`, the default, reports the runner as
   * unresponsive. `wait` allows each call `getStuckAfterMs` from then on, and `stop` ends the run where it is.
   */
  onSlowCall?: ((soFar: Trace) => 'diagnose' | 'wait' | 'stop') | undefined
}

export type WatchdogOptions = WatchdogPolicy & {
  runner: RunnerProcess
  /** The CPU time that the runner may use without sending a message. */
  heartbeatTimeoutMs: number
  /** Limits the runner's memory. Defaults to `maxResidentBytes`. */
  maxBytes?: number | undefined
  watch?: WatchMode
  /** The loaded program came from `instrument`. */
  isInstrumented?: boolean
  /** Go nodes take memory outside the heap just by starting, so only what a slow call adds counts against it. */
  isGo?: boolean
}

/** Polls a runner's CPU and memory use until `stop`, and calls `giveUp` if the runner hangs or grows too large. */
export class Watchdog {
  readonly #options: WatchdogOptions
  readonly #reader: OutputReader
  readonly #timer: NodeJS.Timeout
  #isStopped = false
  #timeoutMs: number
  #unwantedMs = 0
  #idleMs = 0
  #cpuMsAtLastTick = 0
  /** Where the runner was when it last made progress. Ticks replace wall time, so that our own stalls don't count. */
  #last = { progress: -1, cpuMs: 0, residentBytes: 0, ticksAgo: 0 }
  #progressAtFirstSlowCall: number | undefined

  constructor(options: WatchdogOptions, reader: OutputReader, giveUp: (status: RunnerStatus) => void) {
    this.#options = options
    this.#reader = reader
    this.#timeoutMs = options.heartbeatTimeoutMs
    this.#timer = setInterval(() => this.#tick(giveUp), tickMs)
  }

  stop(): void {
    this.#isStopped = true
    clearInterval(this.#timer)
  }

  async #tick(giveUp: (status: RunnerStatus) => void): Promise<void> {
    if (this.#options.isUnwanted?.()) this.#unwantedMs += tickMs
    if (this.#unwantedMs > maxUnwantedMs) return giveUp({ kind: 'abandoned' })
    const usage = await this.#options.runner.readUsage()
    // Read pending output first, in case it was this process that stalled.
    await setImmediate()
    if (this.#isStopped) return
    const status = this.#checkMemory(usage) ?? this.#checkProgress(usage)
    if (status) giveUp(status)
  }

  #checkMemory(usage: ResourceUsage): RunnerStatus | undefined {
    const { maxBytes = maxResidentBytes, maxTotalBytes } = this.#options
    const available = maxTotalBytes === undefined ? maxBytes : maxTotalBytes - process.memoryUsage.rss()
    return usage.residentBytes > Math.min(maxBytes, available) ? { kind: 'out-of-memory' } : undefined
  }

  #checkProgress(usage: ResourceUsage): RunnerStatus | undefined {
    const { runner, watch } = this.#options
    const { progressMessages, isAtCheckpoint, output } = this.#reader
    const progress = watch === undefined ? runner.chunksReceived : progressMessages
    const hasAdvanced = progress !== this.#last.progress && output.stack === undefined
    if (hasAdvanced || isAtCheckpoint) {
      this.#last = { progress, ...usage, ticksAgo: 0 }
      this.#idleMs = 0
      return undefined
    }
    this.#last.ticksAgo++
    // Some versions of `ps` count whole seconds, so the CPU time can jump by more than the time that has passed.
    const busyMs = Math.min(usage.cpuMs - this.#last.cpuMs, this.#last.ticksAgo * tickMs)
    if (busyMs >= this.#timeoutMs) return this.#handleSlowCall(usage.residentBytes)
    this.#idleMs = usage.cpuMs === this.#cpuMsAtLastTick ? this.#idleMs + tickMs : 0
    this.#cpuMsAtLastTick = usage.cpuMs
    if (this.#idleMs < idleAfterMs) return undefined
    return {
      kind: 'runner-failed',
      detail: `it was idle for ${idleAfterMs / 1000} seconds`,
      isExternal: true,
    }
  }

  #handleSlowCall(residentBytes: number): RunnerStatus | undefined {
    const { onSlowCall, isInstrumented, isGo = false } = this.#options
    const stuckAfterMs = getStuckAfterMs(isGo)
    const { plan, events } = this.#reader.output
    const end = createCutoffEnd('step-time', this.#timeoutMs, events.at(-1)?.at ?? 0)
    // A reused runner may still hold the garbage of earlier runs, and a recording isn't repeated in a fresh one.
    const isFull = residentBytes - (isGo ? this.#last.residentBytes : 0) > memoryLimitBytes && !isInstrumented
    const hung: RunnerStatus = { kind: isFull ? 'out-of-memory' : 'unresponsive' }
    const choice = onSlowCall?.({ version: 1, plan, events, end }) ?? 'diagnose'
    switch (choice) {
      case 'diagnose':
        return hung
      case 'stop':
        return cutOff(end)
      case 'wait':
        this.#progressAtFirstSlowCall ??= this.#last.progress
        if (this.#timeoutMs < stuckAfterMs) {
          this.#timeoutMs = stuckAfterMs
          return undefined
        }
        // Unless an earlier slow call has returned, this one may be an infinite loop.
        return this.#progressAtFirstSlowCall === this.#last.progress ? hung : cutOff(end)
    }
  }
}
