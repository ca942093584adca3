import { isRecord, type Json, type Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { formatStoreEntry } from '../../../simulator/trace/writes.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'
import { groupByValue } from '../values/set-workload.ts'

/** A key with one of its values. `entryId` is the opaque ID that trace events use for the pair. */
export type StoreEntry = { key: string; value: Json; entryId: string }

/** An interval in which a node stored an entry. `endEvent` is undefined if the entry lasted until the end of the run. */
export type EntrySpan = StoreEntry & {
  startEvent: EventOf<'learn'>
  endEvent: EventOf<'forget' | 'crash'> | undefined
}

/** The contents of every replica of a key-value store over time, as seen by the observer. */
class StoreHistory {
  /** Any other key is known only from the clients' reads. */
  readonly observedKeys: readonly string[]
  /** In order of their start. */
  readonly allSpans: EntrySpan[] = []
  readonly #byNodeAndKey = new Map<string, EntrySpan[]>()
  readonly #byEntry = new Map<string, EntrySpan[]>()

  constructor({ trace: { plan, events } }: Run) {
    this.observedKeys = plan.observe !== undefined && 'keys' in plan.observe ? plan.observe.keys : []
    for (const event of events) {
      if (event.kind === 'learn') {
        const span = { ...getEventEntry(event), startEvent: event, endEvent: undefined }
        this.allSpans.push(span)
        this.#byNodeAndKey.set(`${event.node} ${span.key}`, [...this.spans(event.node, span.key), span])
        this.#byEntry.set(span.entryId, [...(this.#byEntry.get(span.entryId) ?? []), span])
      } else if (event.kind === 'forget') {
        const span = this.spansOfEntry(event.node, getEventEntry(event)).at(-1)
        if (span !== undefined) span.endEvent ??= event
      } else if (event.kind === 'crash') {
        for (const span of this.allSpans) if (span.startEvent.node === event.node) span.endEvent ??= event
      }
    }
  }

  spans(node: string, key: string): readonly EntrySpan[] {
    return this.#byNodeAndKey.get(`${node} ${key}`) ?? []
  }

  spansOfEntry(node: string, { entryId }: StoreEntry): EntrySpan[] {
    return (this.#byEntry.get(entryId) ?? []).filter(({ startEvent }) => startEvent.node === node)
  }

  everStored(node: string, entry: StoreEntry): boolean {
    return this.spansOfEntry(node, entry).length > 0
  }

  /** All entries for the key just before the given event, or by default at the end of the run. */
  entriesAt(node: string, key: string, eventId = Number.POSITIVE_INFINITY): EntrySpan[] {
    return this.spans(node, key).filter(
      ({ startEvent, endEvent }) =>
        startEvent.id < eventId && (endEvent === undefined || eventId <= endEvent.id),
    )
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
