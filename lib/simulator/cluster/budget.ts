import type { CapName } from '../trace/event.ts'
import { defaultCaps, type ResourceCaps } from '../trace/plan.ts'

/** A cap that was passed, and where it stood. */
export type ExceededCap = { cap: CapName; limit: number }

/** Counts what a run uses up, and says when a cap is passed. */
export class ResourceBudget {
  readonly #caps: ResourceCaps
  #messages = 0
  #events = 0
  #bytes = 0
  #logLines = 0

  constructor(caps: Partial<ResourceCaps> | undefined) {
    this.#caps = { ...defaultCaps, ...caps }
  }

  get maxMessageBytes(): number {
    return this.#caps.messageBytes
  }

  countEvent(): ExceededCap | undefined {
    return over('events', ++this.#events, this.#caps.events)
  }

  countMessage(bytes: number): ExceededCap | undefined {
    this.#bytes += bytes
    return (
      over('messages', ++this.#messages, this.#caps.messages) ?? over('bytes', this.#bytes, this.#caps.bytes)
    )
  }

  checkTimers(pending: number): ExceededCap | undefined {
    return over('timers', pending, this.#caps.timers)
  }

  /** Logging is no crime: the first lines are kept, the others left out, and only a flood ends the run. */
  countLogLine(): { kept: boolean; exceeded: ExceededCap | undefined } {
    const lines = ++this.#logLines
    const { logLines, logFlood } = this.#caps
    return { kept: lines <= logLines, exceeded: over('log-lines', lines, logFlood) }
  }
}

function over(cap: CapName, used: number, limit: number): ExceededCap | undefined {
  return used > limit ? { cap, limit } : undefined
}
