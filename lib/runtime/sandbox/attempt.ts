import { setImmediate } from 'node:timers/promises'
import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import { createCutoffEnd, type RunEnd, type TraceEvent } from '../../simulator/trace/event.ts'
import { defaultCaps, type Plan, type ResourceCaps } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { describeExit } from '../process/describe-exit.ts'
import type { ProbedCall } from '../program/probe-api.ts'
import { EventUnpacker } from './event-packing.ts'
import type { CallLog, RunnerCall, RunnerMessage, UnhandledRejection, WatchMode } from './ipc.ts'
import { maxCallLogs, memoryLimitBytes, stuckAfterMs } from './limits.ts'
import { type RunnerExit, type RunnerProcess, wasKilled } from './runner-process.ts'

const tickMs = 100
/** Most unwanted runs end within this time, which saves starting a new runner. */
const maxUnwantedMs = 400
/** How long a runner may go without output or CPU use. Long enough to outlast a stall of the whole machine. */
const idleAfterMs = 60_000
/** Limit on a runner's total memory, including typed arrays. */
export const maxResidentBytes = 900 * 2 ** 20
/** The approximate memory that an event takes in this process, apart from its text. */
const bytesPerEvent = 100

/** Only a runner that the program has taken over sends a longer `step-log` message. */
const maxCallLogMessageLength = 20_000

/** Limits a trace whose bodies are compressed, whatever the plan's caps. */
const maxCompressedTraceBytes = 400 * 2 ** 20

export type AttemptResult = {
  /** The attempt's plan, with the caps that it ended with. */
  plan: Plan
  /** A deterministic estimate of the time that the run took, in events. It only grows as a run goes on. */
  work: number
  events: TraceEvent[]
  probedCalls: ProbedCall[]
  step?: RunnerCall
  /** What `step` has logged since the last of `events`. */
  callLogs: CallLog[]
  stack?: string
} & AttemptStatus

type AttemptStatus =
  | {
      kind: 'ended'
      end: RunEnd
      rejection?: UnhandledRejection | undefined
      isOverBufferLimit: boolean
      isReusable: boolean
    }
  /** Used `heartbeatTimeoutMs` of CPU time without sending a message. */
  | { kind: 'unresponsive' }
  /** `isUnwanted` kept returning true. */
  | { kind: 'abandoned' }
  | { kind: 'out-of-memory' }
  /** Crashed, hung without using CPU, or sent an invalid message. `isExternal` means that it was killed or stalled. */
  | { kind: 'runner-failed'; detail: string; isExternal?: boolean }

export type AttemptOptions = {
  runner: RunnerProcess
  trial: number
  plan: Plan
  watch?: WatchMode
  /** The loaded program came from `instrument`. */
  isInstrumented?: boolean
  /** Keeps the simulation open. `resume` continues the runner's open simulation, which has produced `events`. */
  live?: { resume: { extension: PlanExtension; events: readonly TraceEvent[] } | undefined } | undefined
  /** Measured in CPU time. */
  heartbeatTimeoutMs: number
  maxBytes?: number | undefined
  /** Limits the memory of the runner and this process together. */
  maxTotalBytes?: number
  /** Large bodies are kept compressed once the nodes have sent this many bytes. By default, they never are. */
  compressAfterBytes?: number | undefined
  /** Called with the run so far when it reaches a cap. It continues from there if this returns higher caps. */
  raiseCaps?: ((soFar: Trace) => ResourceCaps | undefined) | undefined
  /** After every `everyWork` units of `AttemptResult.work`, the run waits for `shouldContinue`, and ends if that is false. */
  checkpoints?: { everyWork: number; shouldContinue(work: number): Promise<boolean> } | undefined
  /** Called periodically. If it keeps returning true, the run is abandoned. */
  isUnwanted?: (() => boolean) | undefined
  /**
   * Called with the run so far when a step exceeds `heartbeatTimeoutMs`. `diagnose`, the default, ends the attempt as
   * unresponsive. `wait` allows each step `stuckAfterMs` from then on, and `stop` ends the run where it is.
   */
  onSlowCall?: ((soFar: Trace) => 'diagnose' | 'wait' | 'stop') | undefined
  /** Called periodically with the simulated time. */
  onProgress?: ((ms: number) => void) | undefined
  /** Called for each batch of events, which starts at `from`. A result ends the run after `length` events. */
  findCutoff?:
    | ((events: TraceEvent[], from: number, plan: Plan) => { length: number; end: RunEnd } | undefined)
    | undefined
}

/** Runs a plan once in a runner process, while monitoring its CPU and memory use. */
export function runAttempt(options: AttemptOptions): Promise<AttemptResult> {
  const {
    runner,
    trial,
    watch,
    isInstrumented,
    live,
    heartbeatTimeoutMs,
    maxBytes = maxResidentBytes,
    maxTotalBytes,
    compressAfterBytes,
    raiseCaps,
    checkpoints,
  } = options
  return new Promise((resolve) => {
    let { plan } = options
    let work = 0
    let unpacker = new EventUnpacker(plan, live?.resume?.events)
    let probedCalls: ProbedCall[] = []
    let step: RunnerCall | undefined
    let callLogs: CallLog[] = []
    let progressMessages = 0
    let stack: string | undefined
    let end: RunEnd | undefined
    let isSettled = false
    let isHeld = false
    let traceBytes = 0

    const settle = (status: AttemptStatus) => {
      // A pending tick can resume after the runner has started another run.
      if (isSettled) return
      isSettled = true
      clearInterval(watchdog)
      runner.onMessage = () => {}
      runner.onExit = () => {}
      // A program may hang after it throws or exceeds a cap. The result it already reported still stands.
      const hasResult = status.kind !== 'ended' && end !== undefined && end.kind !== 'finished'
      const finalStatus: AttemptStatus = hasResult
        ? { kind: 'ended', end: end as RunEnd, isOverBufferLimit: false, isReusable: false }
        : status
      resolve({
        plan,
        work,
        events: unpacker.events,
        probedCalls,
        callLogs,
        ...(step && { step }),
        ...(stack && { stack }),
        ...finalStatus,
      })
    }

    const answerCheckpoint = async () => {
      isHeld = true
      const shouldContinue = (await checkpoints?.shouldContinue(work)) ?? true
      isHeld = false
      if (!isSettled) runner.answer(shouldContinue)
    }

    runner.onMessage = (message: RunnerMessage, length) => {
      if (message.kind !== 'step-log') progressMessages++
      if (message.kind === 'events' || message.kind === 'code') traceBytes += length
      const maxTraceBytes = getMaxTraceBytes(plan, compressAfterBytes !== undefined)
      if (traceBytes > maxTraceBytes) {
        end = createCutoffEnd(
          'trace-size',
          Math.ceil(maxTraceBytes / 2 ** 20),
          unpacker.events.at(-1)?.at ?? 0,
        )
        return settle({ kind: 'ended', end, isOverBufferLimit: false, isReusable: false })
      }
      switch (message.kind) {
        case 'events': {
          const { events } = unpacker
          const from = events.length
          unpacker.add(message.events, message.blocks)
          callLogs = []
          work = message.work
          traceBytes += (events.length - from) * bytesPerEvent
          options.onProgress?.(events.at(-1)?.at ?? 0)
          const cutoff = options.findCutoff?.(events, from, plan)
          if (cutoff === undefined) break
          events.length = cutoff.length
          settle({ kind: 'ended', end: cutoff.end, isOverBufferLimit: false, isReusable: false })
          break
        }
        case 'at-cap': {
          const caps = raiseCaps?.({ version: 1, plan, events: unpacker.events, end: message.end })
          if (caps !== undefined) plan = { ...plan, caps }
          runner.answer(caps ?? false)
          break
        }
        case 'checkpoint':
          void answerCheckpoint()
          break
        case 'step':
          step = message.step
          callLogs = []
          stack = undefined
          break
        case 'step-log':
          if (callLogs.length < maxCallLogs && length <= maxCallLogMessageLength)
            callLogs.push({ text: `${message.text}`, frame: `${message.frame}` })
          break
        case 'code':
          probedCalls.push(...message.steps)
          break
        case 'code-too-large':
          settle({ kind: 'out-of-memory' })
          break
        case 'restart':
          plan = options.plan
          traceBytes = 0
          probedCalls = []
          unpacker = new EventUnpacker(plan)
          end = undefined
          break
        case 'end':
          end = message.end
          break
        case 'done':
          if (end === undefined)
            settle({ kind: 'runner-failed', detail: 'it finished a run without a result' })
          else settle({ ...message, kind: 'ended', end, isReusable: !message.isOverBufferLimit })
          break
        case 'internal-error':
          settle({ kind: 'runner-failed', detail: message.detail.slice(0, 2000) })
          break
        case 'stack':
          stack = message.stack
          if (watch === 'memory') settle({ kind: 'out-of-memory' })
          break
        case 'ready':
        case 'heartbeat':
        case 'search-progress':
        case 'candidate':
        case 'searched':
          break
        default:
          settle({
            kind: 'runner-failed',
            detail: `it sent an invalid message: ${JSON.stringify(message satisfies never).slice(0, 100)}`,
          })
      }
    }

    const countProgress = () => (watch === undefined ? runner.chunksReceived : progressMessages)
    let lastProgress = -1
    let ticks = 0
    let lastCpuMs = 0
    let timeoutMs = heartbeatTimeoutMs
    /** The runner's progress at the first step that we waited for. */
    let firstSlowStep: number | undefined
    const handleSlowStep = (residentBytes: number) => {
      const { events } = unpacker
      const slowEnd = createCutoffEnd('step-time', timeoutMs, events.at(-1)?.at ?? 0)
      // Unless an earlier slow step has returned, this one may be an infinite loop.
      const mayBeLoop = timeoutMs >= stuckAfterMs && (firstSlowStep ?? lastProgress) === lastProgress
      // A reused runner may still hold the garbage of earlier runs, and a recording isn't repeated in a fresh one.
      const isFull = residentBytes > memoryLimitBytes && !isInstrumented
      const choice = options.onSlowCall?.({ version: 1, plan, events, end: slowEnd }) ?? 'diagnose'
      if (choice === 'wait' && timeoutMs < stuckAfterMs) {
        timeoutMs = stuckAfterMs
        firstSlowStep = lastProgress
      } else if (choice === 'diagnose' || (choice === 'wait' && mayBeLoop))
        settle({ kind: isFull ? 'out-of-memory' : 'unresponsive' })
      else settle({ kind: 'ended', end: slowEnd, isOverBufferLimit: false, isReusable: false })
    }
    let unwantedMs = 0
    const tick = async () => {
      if (options.isUnwanted?.()) unwantedMs += tickMs
      if (unwantedMs > maxUnwantedMs) return settle({ kind: 'abandoned' })
      const usage = await runner.readUsage()
      // Read pending output first, in case it was this process that stalled.
      await setImmediate()
      if (isSettled) return
      const availableBytes =
        maxTotalBytes === undefined ? maxBytes : maxTotalBytes - process.memoryUsage.rss()
      if (usage !== undefined && usage.residentBytes > Math.min(maxBytes, availableBytes)) {
        settle({ kind: 'out-of-memory' })
        return
      }
      if (isHeld || (countProgress() !== lastProgress && stack === undefined)) {
        lastProgress = countProgress()
        ticks = 0
        lastCpuMs = usage?.cpuMs ?? 0
        return
      }
      // Count ticks rather than wall time, so that a stall here isn't blamed on the runner.
      ticks++
      const busyMs = usage === undefined ? ticks * tickMs : usage.cpuMs - lastCpuMs
      if (busyMs >= timeoutMs) handleSlowStep(usage?.residentBytes ?? 0)
      else if (ticks * tickMs >= idleAfterMs)
        settle({
          kind: 'runner-failed',
          detail: `it was idle for ${idleAfterMs / 1000} seconds`,
          isExternal: true,
        })
    }
    const watchdog = setInterval(tick, tickMs)

    runner.onExit = (exit) => {
      const isOutOfMemory = /heap out of memory|Allocation failed|invalid (array|table|size)/i.test(
        exit.stderr,
      )
      settle(
        isOutOfMemory
          ? { kind: 'out-of-memory' }
          : { kind: 'runner-failed', detail: describeCrash(exit), isExternal: wasKilled(exit) },
      )
    }
    if (live?.resume) return runner.send({ kind: 'extend', extension: live.resume.extension })
    runner.send({
      kind: 'trial',
      trial,
      plan,
      ...(watch && { watch }),
      ...(isInstrumented && { isInstrumented }),
      ...(live && { isLive: true }),
      ...(raiseCaps && { asksAtCap: true }),
      checkpointWork: checkpoints?.everyWork,
      compressAfterBytes,
    })
  })
}

/** Stops a runner that the program has taken over, and a heavy run whose bodies don't compress. */
function getMaxTraceBytes(plan: Plan, isCompressed: boolean): number {
  const { bytes, events } = { ...defaultCaps, ...plan.caps }
  const uncompressed = 4 * (bytes + events * bytesPerEvent)
  return isCompressed ? Math.min(uncompressed, maxCompressedTraceBytes) : uncompressed
}

function describeCrash({ code, signal, stderr }: RunnerExit): string {
  // Node.js prints the error message between a source excerpt and the stack trace.
  const errorLine = /^.*\berror\b.*: .*$/im.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1) ?? ''
  return `it ${describeExit(code, signal)}${errorLine === '' ? '' : `: ${errorLine.trim()}`}`
}
