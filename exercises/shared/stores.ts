import { fail, groupBy, memoizePerRun, type Run } from '#checks'
import type { ClientRequest, KeySlot } from '#scenarios'
import {
  checkCausalPaths,
  describeStoreChange,
  formatKeyValue,
  getStoreHistory,
  getWritesByEntry,
} from '#stores'
import type { ObserverConfig, StoreWrite, Value } from '#trace'

// Requests, lookups and rules that the graders of key-value stores share. They're built from the parts in `#stores`.

export const toWriteRequests = (type: string, writes: KeySlot[]): ClientRequest[] =>
  writes.map(({ at, node, key, value }) => ({ at, node, body: { type, key, value } }))

/** The observer of a store with one value per key. */
export function observeKeys(readType: string, keys: string[]): ObserverConfig {
  return { request: { type: readType }, reply: `${readType}_ok`, field: 'value', keys }
}

/** Lookups in a task's writes, which keep their order. An entry has several writes if clients repeated a key's value. */
export function indexWrites<Write extends StoreWrite>(getWrites: (run: Run) => Write[]) {
  const byKey = memoizePerRun((run) => groupBy(getWrites(run), ({ key }) => key))
  const byEntry = memoizePerRun((run) => groupBy(getWrites(run), ({ entryId }): Value | undefined => entryId))
  return {
    getKeyWrites: (run: Run, key: string): Write[] => byKey(run).get(key) ?? [],
    getEntryWrites: (run: Run, entryId: string): Write[] => byEntry(run).get(entryId) ?? [],
    /** Undefined if the entry has several writes, because the observer can't tell them apart. */
    findOnlyWrite(run: Run, entryId: Value | undefined): Write | undefined {
      const writes = byEntry(run).get(entryId)
      return writes?.length === 1 ? writes[0] : undefined
    },
  }
}

/** A node may store a client's value only once a chain of messages could have brought it. */
export const storesOnlyReceivedValues = (run: Run) => checkCausalPaths(run, getWritesByEntry(run))

/** Also requires every stored value to come from a client request for that key, acknowledged or not. */
export function storesOnlyWrittenValues(run: Run) {
  const writes = getWritesByEntry(run)
  const phantom = getStoreHistory(run).allSpans.find(({ entryId }) => !writes.has(entryId))
  if (phantom === undefined) return checkCausalPaths(run, writes)
  return fail({
    reason: 'phantom-value',
    message: `${phantom.startEvent.node} has ${formatKeyValue(phantom)}, which no client wrote.`,
    value: phantom.entryId,
    actual: phantom.value,
    steps: [describeStoreChange(run, phantom.startEvent)],
  })
}
