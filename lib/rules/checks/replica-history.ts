import { type Body, type Value, valueKey } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { isLazyBody, memoizePerContent } from '../../simulator/trace/lazy-body.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { containsValue, type TraceIndex } from '../../simulator/trace/trace-index.ts'
import { findValuesInBody } from './values-in-message.ts'

/** An interval during which a node had a value. `endEvent` is undefined if the node kept it until the end. */
export type VisibilitySpan = { startEvent: EventOf<'learn'>; endEvent: TraceEvent | undefined }

/** Each node's observed values over time. The trace records a handler's state changes after its sends. */
export class ReplicaHistory {
  /** By node, then by value. */
  readonly #spans = new Map<string, Map<Value, VisibilitySpan[]>>()
  readonly #index: TraceIndex
  #bits: Map<Value, number> | undefined
  /** Every value that any node ever stored, in order of appearance. */
  readonly stored = new Set<Value>()

  constructor(trace: Trace, index: TraceIndex) {
    this.#index = index
    for (const node of trace.plan.nodes) this.#spans.set(node, new Map())
    for (const event of trace.events) {
      if (event.kind === 'learn') {
        this.stored.add(event.value)
        const nodeSpans = this.#spans.get(event.node)
        nodeSpans?.set(event.value, [
          ...this.spansOf(event.node, event.value),
          { startEvent: event, endEvent: undefined },
        ])
      } else if (event.kind === 'forget') {
        this.#close(event.node, event.value, event)
      } else if (event.kind === 'crash') {
        for (const value of this.#spans.get(event.node)?.keys() ?? []) this.#close(event.node, value, event)
      }
    }
  }

  /** The intervals in which the node had the value. */
  spansOf(node: string, value: Value): readonly VisibilitySpan[] {
    return this.#spans.get(node)?.get(value) ?? []
  }

  /** Whether the node had the value at the given event. */
  has(node: string, value: Value, { id }: { id: number }): boolean {
    return this.spansOf(node, value).some(
      ({ startEvent, endEvent }) => startEvent.id <= id && (endEvent === undefined || id < endEvent.id),
    )
  }

  /** The node's values at the given event, or by default at the end, in the order in which it first stored them. */
  valuesAt(node: string, event = { id: Number.POSITIVE_INFINITY }): Value[] {
    return [...(this.#spans.get(node)?.keys() ?? [])].filter((value) => this.has(node, value, event))
  }

  /** The event in which each node first stored the value, in time order. */
  learned(value: Value): ReadonlyMap<string, EventOf<'learn'>> {
    return this.#index.replicaState.get(valueKey(value))?.learned ?? new Map()
  }

  /** The live nodes that end the run without the value. */
  nodesMissing(value: Value): string[] {
    const holders = this.#index.replicaState.get(valueKey(value))?.holders
    return [...this.#index.liveNodes].filter((node) => !holders?.has(node))
  }

  /** The stored values that appear at any depth of a message body. Ignores headers and substrings. */
  valuesIn(body: Body): Set<Value> {
    return findValuesInBody(body, this.stored)
  }

  /** Like `valuesIn(body).size`, but fast if a heavy run resends the same state. */
  readonly countValuesIn = memoizePerContent((body) => this.valuesIn(body).size)

  /** Whether the value appears at any depth of a message body. It's fast to ask about many values of a heavy run. */
  isCarriedBy(body: Body, value: Value): boolean {
    const bit = isLazyBody(body) ? this.#getBits().get(value) : undefined
    if (bit === undefined) return containsValue(body, value)
    return ((this.#toBitSet(body)[bit >> 3] as number) & (1 << (bit & 7))) !== 0
  }

  #getBits(): Map<Value, number> {
    this.#bits ??= new Map([...this.stored].map((value, bit) => [value, bit]))
    return this.#bits
  }

  /** One bit for each stored value, so that a body is decoded only once. */
  readonly #toBitSet = memoizePerContent((body) => {
    const bits = this.#getBits()
    const bytes: number[] = new Array(Math.ceil(bits.size / 8)).fill(0)
    for (const value of this.valuesIn(body)) {
      const bit = bits.get(value) as number
      bytes[bit >> 3] = (bytes[bit >> 3] as number) | (1 << (bit & 7))
    }
    return Buffer.from(bytes)
  })

  #close(node: string, value: Value, event: TraceEvent): void {
    const last = this.spansOf(node, value).at(-1)
    if (last !== undefined && last.endEvent === undefined) last.endEvent = event
  }
}
