/** The event that a node is currently handling. */
export type EventCause = {
  /** Returns the event's ID, recording the event first if necessary. */
  resolveId(): number | undefined
  /** The ID of the event or, if it isn't recorded yet, of its nearest recorded ancestor. */
  readonly recordedId: number | undefined
}

export function createRecordedCause(id: number): EventCause {
  return { resolveId: () => id, recordedId: id }
}

/**
 * Records a timer event lazily, so that idle ticks don't flood the trace. A tick that only sets another timer
 * counts as idle. `setBy` is the ID of the event that set the timer.
 */
export class TimerCause implements EventCause {
  recordedId: number | undefined
  #record: (() => number) | undefined

  constructor(setBy: number | undefined, record: () => number) {
    this.recordedId = setBy
    this.#record = record
  }

  resolveId(): number | undefined {
    if (this.#record !== undefined) this.recordedId = this.#record()
    this.#record = undefined
    return this.recordedId
  }
}

export function toCauseField(cause: number | undefined): { cause?: number } {
  return cause === undefined ? {} : { cause }
}
