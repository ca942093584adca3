import type { CapName } from '../trace/event.ts'
import { defaultCaps, type Plan, type ResourceCaps } from '../trace/plan.ts'
import type { Observation } from './observer.ts'

const bytesPerObservation = 64

/** The caps that a program's total traffic can reach. */
export const raisableCaps: { [cap in CapName]?: keyof ResourceCaps } = {
  messages: 'messages',
  events: 'events',
  bytes: 'bytes',
  timers: 'timers',
  'log-lines': 'logFlood',
}

export type ExceededCap = { cap: CapName; limit: number }

/** Tracks a run's resource usage. Each method reports the cap that was exceeded, if any. */
export class ResourceBudget {
  #caps: ResourceCaps
  #messages = 0
  #events = 0
  #bytes = 0
  #logLines = 0
  #logLinesBeforeCall = 0
  #observedBytes = 0

  constructor({ caps }: Pick<Plan, 'caps'>) {
    this.#caps = { ...defaultCaps, ...caps }
  }

  get maxMessageBytes(): number {
    return this.#caps.messageBytes
  }

  get maxLogLines(): number {
    return this.#caps.logLines
  }

  get keepsLogs(): boolean {
    return this.#logLines < this.#caps.logLines
  }

  /** Returns whether the cap that was exceeded is now higher. */
  raise(caps: ResourceCaps, { cap, limit }: ExceededCap): boolean {
    this.#caps = caps
    const field = raisableCaps[cap]
    return field !== undefined && caps[field] > limit
  }

  countEvent(): ExceededCap | undefined {
    this.#logLinesBeforeCall = this.#logLines
    return checkCap('events', ++this.#events, this.#caps.events)
  }

  countMessage(bytes: number): ExceededCap | undefined {
    this.#bytes += bytes
    return (
      checkCap('messages', ++this.#messages, this.#caps.messages) ??
      checkCap('bytes', this.#bytes, this.#caps.bytes)
    )
  }

  /** One call can change any number of values without sending a message, so no other cap limits these events. */
  countObservation(observation: Observation): ExceededCap | undefined {
    const text = observation.kind === 'unreadable' ? observation.detail : observation.value
    this.#observedBytes += bytesPerObservation + (typeof text === 'string' ? text.length : 0)
    const limit = bytesPerObservation * this.#caps.events
    return this.#observedBytes > limit ? { cap: 'trace-size', limit: Math.ceil(limit / 2 ** 20) } : undefined
  }

  checkTimers(pending: number): ExceededCap | undefined {
    return checkCap('timers', pending, this.#caps.timers)
  }

  /** Lines beyond `logLines` are discarded. Only exceeding `logFlood` ends the run. */
  countLogLine(): { kept: boolean; exceeded: ExceededCap | undefined } {
    const lines = ++this.#logLines
    const { logLines, logFlood } = this.#caps
    const exceeded =
      checkCap('log-loop', lines - this.#logLinesBeforeCall, Math.min(logFlood, defaultCaps.logFlood)) ??
      checkCap('log-lines', lines, logFlood)
    return { kept: lines <= logLines, exceeded }
  }
}

function checkCap(cap: CapName, used: number, limit: number): ExceededCap | undefined {
  return used > limit ? { cap, limit } : undefined
}
