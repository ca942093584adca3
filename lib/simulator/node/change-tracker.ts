import type { Body, Json } from '../protocol/message.ts'
import { isHeader } from '../protocol/message.ts'

/**
 * Lets the observer skip reads of a stdio program, which cost as much as a message. Broadcast values are never
 * removed (Maelstrom, doc/workloads.md), so the state can't change once reads have returned every value that
 * the node received. For other workloads, `mayHaveChanged` is always true.
 */
export class ChangeTracker {
  readonly #readValues = new Set<Json>()
  /** Values received but not yet returned by a read. May include unrelated data, such as sequence numbers. */
  readonly #unreadValues = new Set<Json>()
  #isValid = false

  get mayHaveChanged(): boolean {
    return !this.#isValid || this.#unreadValues.size > 0
  }

  /** Forces the next read. */
  invalidate(): void {
    this.#isValid = false
  }

  recordMessage(body: Body): void {
    if (body.type === 'topology') return
    for (const field in body) if (!isHeader(field)) this.#collectValues(body[field] as Json)
  }

  recordRead({ messages }: { [field: string]: unknown }): void {
    this.#isValid = Array.isArray(messages)
    if (!this.#isValid) return
    for (const value of messages as Json[]) this.#readValues.add(value)
    for (const value of this.#unreadValues) if (this.#readValues.has(value)) this.#unreadValues.delete(value)
  }

  #collectValues(value: Json): void {
    if (Array.isArray(value)) for (const item of value) this.#collectValues(item)
    else if (typeof value === 'object' && value !== null) {
      for (const key in value) {
        // Object keys may be broadcast values.
        this.#collectValues(key)
        this.#collectValues(value[key] as Json)
      }
    } else if ((typeof value === 'number' || typeof value === 'string') && !this.#readValues.has(value))
      this.#unreadValues.add(value)
  }
}
