import { writeSync } from 'node:fs'
import type { Recorder } from '../../../simulator/cluster/recorder.ts'
import type { RunEnd } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { type PackedEvents, packEvent } from '../event-packing.ts'
import type { RunnerMessage } from '../ipc.ts'
import { maxLogLineLength, truncateText } from './truncate.ts'

export const batchSize = 1500
const beatEveryMs = 100

const pause = new Int32Array(new SharedArrayBuffer(4))

/** Writes to the parent at once: a program that never comes back must not keep what was said before. */
export function sendToParent(word: RunnerMessage): void {
  let rest = Buffer.from(`${JSON.stringify(word)}\n`)
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      // The pipe is full and not blocking: the parent is reading. To wait takes no processor time, to ask again would.
      Atomics.wait(pause, 0, 0, 1)
    }
  }
}

/** Sends a trial's events on in batches, with a beat in between when steps are quiet. */
export class StreamingRecorder implements Recorder {
  readonly #trial: number
  readonly #plan: Plan
  readonly #now: () => number
  readonly #announces: boolean
  readonly #write: typeof sendToParent
  #batch: PackedEvents = []
  #count = 0
  #saidAt: number

  /** With `announces` every step is told before it begins. */
  constructor(trial: number, plan: Plan, now: () => number, announces: boolean, write = sendToParent) {
    this.#write = write
    this.#announces = announces
    this.#trial = trial
    this.#plan = plan
    this.#now = now
    this.#saidAt = now()
  }

  /** When it last said something. */
  get lastSentAt(): number {
    return this.#saidAt
  }

  record(event: Parameters<Recorder['record']>[0]): number {
    const id = this.#count++
    // Only lines that are kept come here: to shorten those of a flood, too, would take longer than the flood.
    if (event.kind === 'log') event.text = truncateText(event.text, maxLogLineLength)
    packEvent(event, this.#plan, this.#batch)
    if (this.#count % batchSize === 0) this.flush()
    return id
  }

  end(end: RunEnd): void {
    this.flush()
    this.#write({ kind: 'end', trial: this.#trial, end })
  }

  heartbeat(node: string, during: string, at: number): void {
    if (this.#announces) {
      this.flush()
      this.#say({ kind: 'step', step: { node, during, at } })
      return
    }
    if (this.#now() - this.#saidAt < beatEveryMs) return
    if (this.#batch.length > 0) this.flush()
    else this.#say({ kind: 'beat', trial: this.#trial })
  }

  flush(): void {
    if (this.#batch.length === 0) return
    const events = this.#batch
    this.#batch = []
    this.#say({ kind: 'events', trial: this.#trial, events })
  }

  #say(word: RunnerMessage): void {
    this.#write(word)
    this.#saidAt = this.#now()
  }
}
