import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { isLazyBody, memoizePerContent } from '../../simulator/trace/lazy-body.ts'
import { isOpenAfter, type PresenceSpan } from '../../simulator/trace/replica-state.ts'
import { containsValue, type TraceIndex } from '../../simulator/trace/trace-index.ts'
import { findValuesInBody } from './values-in-message.ts'

/** Queries each node's observed values over time. The trace records a handler's state changes after its sends. */
export class ReplicaHistory {
  readonly #index: TraceIndex
  readonly #spansByNode = new Map<string, PresenceSpan[]>()
  #bits: Map<Value, number> | undefined
  /** Every value that any node ever stored, in order of appearance. */
  readonly stored: Set<Value>

  constructor(index: TraceIndex) {
    this.#index = index
    this.stored = new Set(index.replicaState.keys())
  }

  /** The intervals in which the node had the value. */
  spansOf(node: string, value: Value): readonly PresenceSpan[] {
    return this.#index.replicaState.get(value)?.presence.get(node) ?? []
  }

  /** Whether the node had the value at the given event. */
  has(node: string, value: Value, { id }: { id: number }): boolean {
    return this.spansOf(node, value).some((span) => isOpenAfter(span, id))
  }

  /** The node's values at the given event, or by default at the end, in the order in which it stored them. */
  valuesAt(node: string, { id } = { id: Infinity }): Value[] {
    const spans = this.#spansByNode.getOrInsertComputed(node, () => this.listSpans([node]))
    return spans.filter((span) => isOpenAfter(span, id)).map(({ startEvent }) => startEvent.value)
  }

  /** Every span of these nodes, in order of their start. */
  listSpans(nodes: string[]): PresenceSpan[] {
    const spans = nodes.flatMap((node) => [...this.stored].flatMap((value) => this.spansOf(node, value)))
    return spans.sort((a, b) => a.startEvent.id - b.startEvent.id)
  }

  /** The event in which each node first stored the value, in time order. */
  learned(value: Value): ReadonlyMap<string, EventOf<'learn'>> {
    return this.#index.replicaState.get(value)?.learned ?? new Map()
  }

  /** What a message carries for the value. For a store entry, that is the entry's value, not its ID. */
  payloadOf(value: Value | undefined): Value | undefined {
    if (value === undefined) return undefined
    const payload = this.#index.replicaState.get(value)?.record?.value ?? value
    return typeof payload === 'string' || typeof payload === 'number' ? payload : undefined
  }

  /** The live nodes that end the run without the value. */
  nodesMissing(value: Value): string[] {
    const holders = this.#index.replicaState.get(value)?.holders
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
}
