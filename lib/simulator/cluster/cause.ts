/** The event behind what a program does now. */
export type EventCause = {
  /** That event's id. Asking for it may put the event into the trace. */
  resolveId(): number | undefined
  /** The same as far as the trace knows it: where the event is not in it, the last one before that is. */
  readonly recordedId: number | undefined
}

export function createRecordedCause(id: number): EventCause {
  return { resolveId: () => id, recordedId: id }
}

/**
 * A timer's tick. Idle ticks would drown a trace, so a tick is recorded when it first makes something happen, and
 * setting the next timer is nothing yet. `setBy` is the event that set this one.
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

/** For an event's record, which names its cause only where there is one. */
export function toCauseField(cause: number | undefined): { cause?: number } {
  return cause === undefined ? {} : { cause }
}
