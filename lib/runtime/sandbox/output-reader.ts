import { type Cutoff, createCutoffEnd, type RunEnd, type TraceEvent } from '../../simulator/trace/event.ts'
import { defaultCaps, type Plan, type ResourceCaps } from '../../simulator/trace/plan.ts'
import type { LogCut, Trace } from '../../simulator/trace/trace.ts'
import type { GoEndState, ProbedCall } from '../program/probe-api.ts'
import { EventUnpacker } from './event-packing.ts'
import type {
  CallLog,
  RunnerAnswer,
  RunnerCall,
  RunnerMessage,
  UnhandledRejection,
  WatchMode,
} from './ipc.ts'
import { maxCallLogs } from './limits.ts'

/** The approximate memory that an event takes in this process, apart from its text. */
const bytesPerEvent = 100
/** Limits a trace whose bodies are compressed, whatever the plan's caps. */
const maxCompressedTraceBytes = 400 * 2 ** 20
/** Only a runner that the program has taken over sends a longer `call-log` message. */
const maxCallLogMessageLength = 20_000

/** What a runner has reported about one run. */
export type RunnerOutput = {
  /** With the caps that the run has now. */
  plan: Plan
  /** A deterministic estimate of the time that the run took, in events. It only grows as a run goes on. */
  work: number
  events: TraceEvent[]
  logCut?: LogCut | undefined
  probedCalls: ProbedCall[]
  goEndStates: GoEndState[]
  /** In watch mode, the latest call, what it has logged since the last of `events`, and where it may be looping. */
  call?: RunnerCall | undefined
  callLogs: CallLog[]
  stack?: string | undefined
}

/** Why we stopped listening to a runner. */
export type RunnerStatus =
  | {
      kind: 'ended'
      end: RunEnd
      rejection?: UnhandledRejection | undefined
      isOverBufferLimit: boolean
      isReusable: boolean
    }
  /** Used too much CPU time without sending a message. */
  | { kind: 'unresponsive' }
  /** The caller no longer wants the run. */
  | { kind: 'abandoned' }
  | { kind: 'out-of-memory' }
  /** Crashed, hung without using CPU, or sent an invalid message. `isExternal` means that it was killed or stalled. */
  | { kind: 'runner-failed'; detail: string; isExternal?: boolean }

export type RunnerResult = RunnerOutput & RunnerStatus

/** How a caller follows a run, and decides how far it may go. */
export type RunSupervision = {
  /** Large bodies are kept compressed once the nodes have sent this many bytes. By default, they never are. */
  compressAfterBytes?: number | undefined
  /** Called with the run so far when it reaches a cap. It continues from there if this returns higher caps. */
  raiseCaps?: ((soFar: Trace) => ResourceCaps | undefined) | undefined
  /** After every `everyWork` units of `RunnerOutput.work`, the run waits for `shouldContinue`, and ends if that is false. */
  checkpoints?: { everyWork: number; shouldContinue(work: number): Promise<boolean> } | undefined
  /** Called periodically with the simulated time. */
  onProgress?: ((ms: number) => void) | undefined
  /** Called for each batch of events, which starts at `from`. A result ends the run there. */
  findCutoff?: ((events: TraceEvent[], from: number, plan: Plan) => Cutoff | undefined) | undefined
}

type ReaderOptions = RunSupervision & {
  plan: Plan
  watch?: WatchMode
  /** The events that a resumed simulation has already produced. */
  earlierEvents: readonly TraceEvent[] | undefined
  answer(answer: RunnerAnswer): void
}

/** Ends a run while its runner is still busy with it, so the runner can't be reused. */
export const cutOff = (end: RunEnd): RunnerStatus => ({
  kind: 'ended',
  end,
  isOverBufferLimit: false,
  isReusable: false,
})

/** Collects a runner's messages about one run, and answers its questions. */
export class OutputReader {
  readonly output: RunnerOutput
  /** Counts the messages that show progress. A call can log forever without making any. */
  progressMessages = 0
  /** Whether the runner is blocked on our answer. */
  isAtCheckpoint = false
  readonly #options: ReaderOptions
  #unpacker: EventUnpacker
  #end: RunEnd | undefined
  #traceBytes = 0

  constructor(options: ReaderOptions) {
    const { plan, earlierEvents } = options
    this.#options = options
    this.#unpacker = new EventUnpacker(plan, earlierEvents)
    this.output = {
      plan,
      work: 0,
      events: this.#unpacker.events,
      probedCalls: [],
      goEndStates: [],
      callLogs: [],
    }
  }

  /** Takes a message of `length` characters. Returns a status once the run is over. */
  read(message: RunnerMessage, length: number): RunnerStatus | undefined {
    const { output } = this
    if (message.kind !== 'call-log') this.progressMessages++
    if (message.kind === 'events' || message.kind === 'code') this.#traceBytes += length
    const tooLarge = this.#checkTraceSize()
    if (tooLarge) return tooLarge
    switch (message.kind) {
      case 'events':
        return this.#addEvents(message)
      case 'at-cap':
        this.#answerAtCap(message.end)
        return undefined
      case 'checkpoint':
        void this.#answerAtCheckpoint()
        return undefined
      case 'log-cut': {
        const { at, limit, scope } = message.cut
        output.logCut = { at: Number(at), limit: Number(limit), scope: scope === 'node' ? 'node' : 'run' }
        return undefined
      }
      case 'call':
        output.call = message.call
        output.callLogs = []
        output.stack = undefined
        return undefined
      case 'call-log':
        if (output.callLogs.length < maxCallLogs && length <= maxCallLogMessageLength)
          output.callLogs.push({ text: `${message.text}`, frame: `${message.frame}` })
        return undefined
      case 'stack':
        output.stack = message.stack
        return this.#options.watch === 'memory' ? { kind: 'out-of-memory' } : undefined
      case 'code':
        output.probedCalls.push(...message.calls)
        return undefined
      case 'go-end':
        output.goEndStates.push(message.state)
        return undefined
      case 'code-too-large':
        return { kind: 'out-of-memory' }
      case 'restart':
        this.#restart()
        return undefined
      case 'end':
        this.#end = message.end
        return undefined
      case 'done': {
        if (this.#end === undefined)
          return { kind: 'runner-failed', detail: 'it finished a run without a result' }
        const { rejection, isOverBufferLimit } = message
        return { kind: 'ended', end: this.#end, rejection, isOverBufferLimit, isReusable: !isOverBufferLimit }
      }
      case 'internal-error':
        return { kind: 'runner-failed', detail: message.detail.slice(0, 2000) }
      case 'ready':
      case 'heartbeat':
        return undefined
      default:
        return {
          kind: 'runner-failed',
          detail: `it sent an invalid message: ${JSON.stringify(message satisfies never).slice(0, 100)}`,
        }
    }
  }

  /** A program may hang after it throws or exceeds a cap. The end that it has already reported still stands. */
  finish(status: RunnerStatus): RunnerResult {
    const end = this.#end
    const hasFailedEarlier = status.kind !== 'ended' && end !== undefined && end.kind !== 'finished'
    return { ...this.output, ...(hasFailedEarlier ? cutOff(end) : status) }
  }

  #addEvents(message: RunnerMessage & { kind: 'events' }): RunnerStatus | undefined {
    const { events, plan } = this.output
    const from = events.length
    this.#unpacker.add(message.events, message.blocks)
    this.output.callLogs = []
    this.output.work = message.work
    this.#traceBytes += (events.length - from) * bytesPerEvent
    this.#options.onProgress?.(events.at(-1)?.at ?? 0)
    const cutoff = this.#options.findCutoff?.(events, from, plan)
    if (cutoff === undefined) return undefined
    events.length = cutoff.length
    return cutOff(cutoff.end)
  }

  #answerAtCap(end: RunEnd): void {
    const { plan, events } = this.output
    const caps = this.#options.raiseCaps?.({ version: 1, plan, events, end })
    if (caps !== undefined) this.output.plan = { ...plan, caps }
    this.#options.answer(caps ?? false)
  }

  async #answerAtCheckpoint(): Promise<void> {
    this.isAtCheckpoint = true
    const shouldContinue = (await this.#options.checkpoints?.shouldContinue(this.output.work)) ?? true
    this.isAtCheckpoint = false
    this.#options.answer(shouldContinue)
  }

  #restart(): void {
    const { plan } = this.#options
    this.#unpacker = new EventUnpacker(plan)
    this.#traceBytes = 0
    this.#end = undefined
    this.output.plan = plan
    this.output.events = this.#unpacker.events
    this.output.logCut = undefined
    this.output.probedCalls = []
    this.output.goEndStates = []
  }

  /** Stops a runner that the program has taken over, and a heavy run whose bodies don't compress. */
  #checkTraceSize(): RunnerStatus | undefined {
    const { plan, events } = this.output
    const caps = { ...defaultCaps, ...plan.caps }
    const uncompressed = 4 * (caps.bytes + caps.events * bytesPerEvent)
    const isCompressed = this.#options.compressAfterBytes !== undefined
    const maxBytes = isCompressed ? Math.min(uncompressed, maxCompressedTraceBytes) : uncompressed
    if (this.#traceBytes <= maxBytes) return undefined
    return cutOff(createCutoffEnd('trace-size', Math.ceil(maxBytes / 2 ** 20), events.at(-1)?.at ?? 0))
  }
}
