import TinyQueue from 'tinyqueue'

/** Microseconds since the run started. An integer, so that arithmetic is exact. */
export type Micros = number

type QueueEntry<T> = { at: Micros; seq: number; item: T }

/** The simulation's virtual clock: a priority queue ordered by time, with ties in insertion order. */
export class EventQueue<T> {
  now: Micros = 0
  #seq = 0
  #heap = new TinyQueue<QueueEntry<T>>([], (a, b) => a.at - b.at || a.seq - b.seq)

  schedule(at: Micros, item: T): void {
    this.#heap.push({ at, seq: this.#seq++, item })
  }

  /** Removes the earliest entry and advances the clock to its time. */
  next(): T | undefined {
    const entry = this.#heap.pop()
    if (entry === undefined) return undefined
    this.now = entry.at
    return entry.item
  }

  get nextDueAt(): Micros | undefined {
    return this.#heap.peek()?.at
  }
}

export function toMicros(ms: number): Micros {
  return Math.round(ms * 1000)
}

export function toMs(micros: Micros): number {
  return micros / 1000
}
