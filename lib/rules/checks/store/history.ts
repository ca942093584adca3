import { groupBy } from '../../../common/collections.ts'
import { isRecord, type Json, type Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { isOpenAfter, type PresenceSpan } from '../../../simulator/trace/replica-state.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { formatStoreEntry } from '../../../simulator/trace/writes.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'
import { groupByValue } from '../values/set-workload.ts'

/** A key with one of its values. `entryId` is the opaque ID that trace events use for the pair. */
export type StoreEntry = { key: string; value: Json; entryId: string }

export type EntrySpan = StoreEntry & PresenceSpan

/** The spans of a key-value store's replicas, looked up by key. */
class StoreHistory {
  /** Any other key is known only from the clients' reads. */
  readonly observedKeys: readonly string[]
  /** In order of their start. */
  readonly allSpans: EntrySpan[]
  readonly #byNodeAndKey: Map<string, EntrySpan[]>

  constructor({ plan, replicas }: Run) {
    this.observedKeys = plan.observe !== undefined && 'keys' in plan.observe ? plan.observe.keys : []
    this.allSpans = replicas
      .listSpans(plan.nodes)
      .map((span) => ({ ...getEventEntry(span.startEvent), ...span }))
    this.#byNodeAndKey = groupBy(this.allSpans, ({ startEvent, key }) => `${startEvent.node} ${key}`)
  }

  spans(node: string, key: string): readonly EntrySpan[] {
    return this.#byNodeAndKey.get(`${node} ${key}`) ?? []
  }

  spansOfEntry(node: string, { key, entryId }: StoreEntry): EntrySpan[] {
    return this.spans(node, key).filter((span) => span.entryId === entryId)
  }

  everStored(node: string, entry: StoreEntry): boolean {
    return this.spansOfEntry(node, entry).length > 0
  }

  /** All entries for the key just before the given event, or by default at the end of the run. */
  entriesAt(node: string, key: string, eventId = Number.POSITIVE_INFINITY): EntrySpan[] {
    return this.spans(node, key).filter((span) => isOpenAfter(span, eventId - 1))
  }

  /** Like `entriesAt`, for stores with one value per key. */
  entryAt(node: string, key: string, eventId?: number): EntrySpan | undefined {
    return this.entriesAt(node, key, eventId).at(-1)
  }
}

export const getStoreHistory = memoizePerRun((run) => new StoreHistory(run))

/** Client writes, grouped by each entry's ID. A request has a `key` and a `value`, or `entries`. */
export function getWritesByEntry({ index }: Pick<Run, 'index'>): Map<Value, Operation[]> {
  return groupByValue(index.operations, ({ key, value, entries }) => {
    if (typeof key === 'string' && value !== undefined) return [formatStoreEntry(key, value)]
    return Object.entries(isRecord(entries) ? entries : {}).flatMap(([name, entry]) =>
      isRecord(entry) ? formatStoreEntry(name, entry.value ?? null) : [],
    )
  })
}

export function getEventEntry(event: EventOf<'learn' | 'forget'>): StoreEntry {
  const { key, value } = event.record as { key: string; value: Json }
  return { key, value, entryId: String(event.value) }
}
