import { type Body, isHeader, type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/** An interval during which a node had a value. `endEvent` is undefined if the node kept it until the end. */
export type VisibilitySpan = { startEvent: EventOf<'learn'>; endEvent: TraceEvent | undefined }

/** Each node's observed values over time. The trace records a handler's state changes after its sends. */
export class ReplicaHistory {
  /** By node, then by `valueKey`. */
  readonly #spans = new Map<string, Map<string, VisibilitySpan[]>>()
  readonly #values = new Map<string, Value>()

  constructor({ trace }: Run) {
    for (const node of trace.plan.nodes) this.#spans.set(node, new Map())
    for (const event of trace.events) {
      if (event.kind === 'learn') {
        const key = valueKey(event.value)
        this.#values.set(key, event.value)
        const nodeSpans = this.#spans.get(event.node)
        nodeSpans?.set(key, [...(nodeSpans.get(key) ?? []), { startEvent: event, endEvent: undefined }])
      } else if (event.kind === 'forget') {
        this.#close(event.node, valueKey(event.value), event)
      } else if (event.kind === 'crash') {
        for (const key of this.#spans.get(event.node)?.keys() ?? []) this.#close(event.node, key, event)
      }
    }
  }

  /** Every value that any node ever stored, by key. */
  get values(): ReadonlyMap<string, Value> {
    return this.#values
  }

  spans(node: string, key: string): readonly VisibilitySpan[] {
    return this.#spans.get(node)?.get(key) ?? []
  }

  /** Whether the node had the value at the given event. */
  hadValue(node: string, key: string, { id }: { id: number }): boolean {
    return this.spans(node, key).some(
      ({ startEvent, endEvent }) => startEvent.id <= id && (endEvent === undefined || id < endEvent.id),
    )
  }

  /** The keys of the node's values at the given event. */
  keysAt(node: string, event: { id: number }): string[] {
    return [...(this.#spans.get(node)?.keys() ?? [])].filter((key) => this.hadValue(node, key, event))
  }

  /** The keys of stored values that appear at any depth in a body. Ignores headers and substrings. */
  keysInMessage(body: Body | undefined): Set<string> {
    const found = new Set<string>()
    const walk = (part: Json | Body | undefined): void => {
      if (typeof part === 'object' && part !== null) {
        for (const [field, inner] of Object.entries(part)) if (!isHeader(field)) walk(inner)
      } else if (typeof part === 'number' || typeof part === 'string') {
        const key = valueKey(part)
        if (this.#values.has(key)) found.add(key)
      }
    }
    walk(body)
    return found
  }

  #close(node: string, key: string, event: TraceEvent): void {
    const last = this.spans(node, key).at(-1)
    if (last !== undefined && last.endEvent === undefined) last.endEvent = event
  }
}

export const getReplicaHistory = memoizePerRun((run) => new ReplicaHistory(run))
