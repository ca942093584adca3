import { type Body, isHeader, type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/** A stretch of events during which a node knew a value: from the one to the other, or to the end. */
export type VisibilitySpan = { from: TraceEvent; to: TraceEvent | undefined }

/** Who knew what when, as the observer saw it. What a node learns in a step is known only after that step's sends. */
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
        const ofNode = this.#spans.get(event.node)
        ofNode?.set(key, [...(ofNode.get(key) ?? []), { from: event, to: undefined }])
      } else if (event.kind === 'forget') {
        this.#close(event.node, valueKey(event.value), event)
      } else if (event.kind === 'crash') {
        for (const key of this.#spans.get(event.node)?.keys() ?? []) this.#close(event.node, key, event)
      }
    }
  }

  /** Every value that any node ever knew, by key. */
  get values(): ReadonlyMap<string, Value> {
    return this.#values
  }

  spans(node: string, key: string): readonly VisibilitySpan[] {
    return this.#spans.get(node)?.get(key) ?? []
  }

  /** Whether a node knew a value when this event happened. */
  hadValue(node: string, key: string, { id }: { id: number }): boolean {
    return this.spans(node, key).some(({ from, to }) => from.id <= id && (to === undefined || id < to.id))
  }

  /** Keys of all that a node knew when this event happened. */
  keysAt(node: string, event: { id: number }): string[] {
    return [...(this.#spans.get(node)?.keys() ?? [])].filter((key) => this.hadValue(node, key, event))
  }

  /** Keys of the values that stand anywhere in a body, as themselves. */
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

  #close(node: string, key: string, at: TraceEvent): void {
    const last = this.spans(node, key).at(-1)
    if (last !== undefined && last.to === undefined) last.to = at
  }
}

export const getReplicaHistory = memoizePerRun((run) => new ReplicaHistory(run))
