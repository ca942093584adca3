import type { RunEnd, TraceEvent } from '../trace/event.ts'
import type { ResourceCaps } from '../trace/plan.ts'
import type { LogCut } from '../trace/trace.ts'

type DistributiveOmit<E, Field extends string> = E extends unknown ? Omit<E, Field> : never

export type NewEvent = DistributiveOmit<TraceEvent, 'id'>

export type UntimedEvent = DistributiveOmit<TraceEvent, 'id' | 'at'>

/** Receives a run's events as they happen. */
export type Recorder = {
  /** Assigns the event an ID and returns it. `bodyBytes` is the approximate size of a message that a node sent. */
  record(event: NewEvent, bodyBytes?: number): number
  /** Called when a cap is about to cause this end. The run continues if it fits the caps that this returns. */
  raiseCaps?(end: RunEnd): ResourceCaps | undefined
  /** Checked between calls into the program. If it returns true, the run ends. */
  shouldStop?(): boolean
  /** Called for the first log line that is discarded, and again when that run is extended. */
  cutLogs?(cut: LogCut): void
  /** Called once per run, and again after each extension. */
  end(end: RunEnd): void
  /** Precedes each call into the program, so that a watchdog can distinguish a hung program from a slow one. */
  heartbeat(node: string, activity: string, at: number): void
  /** Precedes the observer's read, which follows a call and may hang too. */
  beforeRead?(node: string, activity: string, at: number): void
}

export function createMemoryRecorder(): Recorder & { events: TraceEvent[]; logCut?: LogCut } {
  const events: TraceEvent[] = []
  return {
    events,
    record(event) {
      const id = events.length
      const recorded = event as TraceEvent
      recorded.id = id
      events.push(recorded)
      return id
    },
    cutLogs(cut) {
      this.logCut = cut
    },
    end() {},
    heartbeat() {},
  }
}
