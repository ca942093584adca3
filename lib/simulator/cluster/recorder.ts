import type { RunEnd, TraceEvent } from '../trace/event.ts'

type DistributiveOmit<E, Field extends string> = E extends unknown ? Omit<E, Field> : never

export type NewEvent = DistributiveOmit<TraceEvent, 'id'>

export type UntimedEvent = DistributiveOmit<TraceEvent, 'id' | 'at'>

/** Receives a run's events as they happen. */
export type Recorder = {
  /** Assigns the event an ID and returns it. */
  record(event: NewEvent): number
  /** Called once per run, and again after each extension. */
  end(end: RunEnd): void
  /** Called before each step, so that a watchdog can distinguish a hung program from a slow one. */
  heartbeat(node: string, activity: string, at: number): void
}

export function createMemoryRecorder(): Recorder & { events: TraceEvent[]; runEnd: RunEnd | undefined } {
  const events: TraceEvent[] = []
  return {
    events,
    runEnd: undefined,
    record(event) {
      const id = events.length
      const recorded = event as TraceEvent
      recorded.id = id
      events.push(recorded)
      return id
    },
    end(end) {
      this.runEnd = end
    },
    heartbeat() {},
  }
}
