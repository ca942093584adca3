import { writeSync } from 'node:fs'
import type { Recorder } from '../../simulator/cluster/recorder.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { type PackedEvents, packEvent } from '../sandbox/event-packing.ts'
import type { RunnerMessage } from '../sandbox/ipc.ts'
import { getMaxLogLineLength, truncateText } from './truncate.ts'

const batchSize = 1500
const heartbeatIntervalMs = 100

const sleepCell = new Int32Array(new SharedArrayBuffer(4))

/** Writes synchronously, so that the message arrives even if the program then hangs. */
export function sendToParent(message: RunnerMessage): void {
  let rest = Buffer.from(`${JSON.stringify(message)}\n`)
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      // The non-blocking pipe is full. Sleep rather than spin, which would count as CPU time.
      Atomics.wait(sleepCell, 0, 0, 1)
    }
  }
}

/** Sends a trial's events to the parent in batches, or heartbeats if there are no events. */
export class StreamingRecorder implements Recorder {
  readonly #trial: number
  readonly #plan: Plan
  readonly #now: () => number
  readonly #reportsSteps: boolean
  readonly #write: typeof sendToParent
  #batch: PackedEvents = []
  #count = 0
  #loggedLength = 0
  #lastSentAt: number

  /** With `reportsSteps`, each step is reported before it runs. */
  constructor(trial: number, plan: Plan, now: () => number, reportsSteps: boolean, write = sendToParent) {
    this.#write = write
    this.#reportsSteps = reportsSteps
    this.#trial = trial
    this.#plan = plan
    this.#now = now
    this.#lastSentAt = now()
  }

  get lastSentAt(): number {
    return this.#lastSentAt
  }

  record(event: Parameters<Recorder['record']>[0]): number {
    const id = this.#count++
    // Truncating here skips the lines that the log cap has already discarded.
    if (event.kind === 'log') {
      event.text = truncateText(event.text, getMaxLogLineLength(this.#loggedLength))
      this.#loggedLength += event.text.length
    }
    packEvent(event, this.#plan, this.#batch)
    if (this.#count % batchSize === 0) this.flush()
    return id
  }

  end(end: RunEnd): void {
    this.flush()
    this.#write({ kind: 'end', trial: this.#trial, end })
  }

  heartbeat(node: string, during: string, at: number): void {
    if (this.#reportsSteps) {
      this.flush()
      this.#send({ kind: 'step', step: { node, during, at } })
      return
    }
    if (this.#now() - this.#lastSentAt < heartbeatIntervalMs) return
    if (this.#batch.length > 0) this.flush()
    else this.#send({ kind: 'heartbeat', trial: this.#trial })
  }

  flush(): void {
    if (this.#batch.length === 0) return
    const events = this.#batch
    this.#batch = []
    this.#send({ kind: 'events', trial: this.#trial, events })
  }

  #send(message: RunnerMessage): void {
    this.#write(message)
    this.#lastSentAt = this.#now()
  }
}
