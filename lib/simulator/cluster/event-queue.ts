import TinyQueue from 'tinyqueue'

/** Microseconds since time 0. An integer, so that arithmetic is exact. */
export type Micros = number

/** Orders entries that are due at the same time. */
export type Rank = number

/** Faults precede other events with the same timestamp. */
export const faultRank: Rank = -1

type QueueEntry<T> = { at: Micros; rank: Rank; seq: number; item: T }

function compareEntries<T>(a: QueueEntry<T>, b: QueueEntry<T>): number {
  return a.at - b.at || a.rank - b.rank || a.seq - b.seq
}

/** The simulation's virtual clock: a priority queue ordered by time, with ties in insertion order by default. */
export class EventQueue<T> {
  now: Micros = 0
  #seq = 0
  #heap = new TinyQueue<QueueEntry<T>>([], compareEntries)

  schedule(at: Micros, item: T, rank: Rank = this.#seq): void {
    this.#heap.push({ at, rank, seq: this.#seq++, item })
  }

  /** Entries scheduled later with this rank break ties as if they had been scheduled now. */
  reserveRank(): Rank {
    return this.#seq++
  }

  /** The pending items, in the order that they are due. */
  list(): T[] {
    return this.#heap.data.toSorted(compareEntries).map(({ item }) => item)
  }

  remove(shouldRemove: (item: T) => boolean): void {
    const kept = this.#heap.data.filter(({ item }) => !shouldRemove(item))
    if (kept.length < this.#heap.length) this.#heap = new TinyQueue(kept, compareEntries)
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
