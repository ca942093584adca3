import type { Body, Json } from '../protocol/message.ts'
import { isHeader } from '../protocol/message.ts'

/**
 * Whether a node may know something that it has not shown yet. Asking takes a program behind lines as long as a message
 * does. What was broadcast is never taken back (Maelstrom, doc/workloads.md), so that there is nothing to ask as long as
 * all that came to the node stands in its last answer. Of any other answer nobody can tell.
 */
export class ChangeTracker {
  readonly #shown = new Set<Json>()
  /** What came and was not shown yet. It may never be: a number can be anything. */
  readonly #awaited = new Set<Json>()
  #isSettled = false

  get mayHaveChanged(): boolean {
    return !this.#isSettled || this.#awaited.size > 0
  }

  /** Has the node asked next time, whatever came. */
  invalidate(): void {
    this.#isSettled = false
  }

  recordMessage(body: Body): void {
    if (body.type === 'topology') return
    for (const field in body) if (!isHeader(field)) this.#await(body[field] as Json)
  }

  recordRead({ messages }: { [field: string]: unknown }): void {
    this.#isSettled = Array.isArray(messages)
    if (!this.#isSettled) return
    for (const value of messages as Json[]) this.#shown.add(value)
    for (const value of this.#awaited) if (this.#shown.has(value)) this.#awaited.delete(value)
  }

  #await(given: Json): void {
    if (typeof given === 'object' && given !== null) {
      for (const key in given) {
        // Of a list the places say nothing; an object may hold values by their names.
        if (!Array.isArray(given)) this.#await(key)
        this.#await((given as { [key: string]: Json })[key] as Json)
      }
    } else if ((typeof given === 'number' || typeof given === 'string') && !this.#shown.has(given))
      this.#awaited.add(given)
  }
}
