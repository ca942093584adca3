import { isRecord, type Value } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type IndexedTrace, memoizePerRun } from '../memoize-per-run.ts'
import type { Version } from '../state-comparison.ts'
import { isVersionVector } from '../version-vector.ts'
import { getWritesByEntry } from './history.ts'

/** `isMerge` means that the client chose the timestamp, so the entry may well lose. */
export type WriteVersion = Version & { isMerge: boolean }

const getOperations = memoizePerRun((run: IndexedTrace) => getWritesByEntry(run))

/** Whether a store with version vectors was switched to last-writer-wins. */
export const ignoresVectors = memoizePerRun(({ index }: IndexedTrace) =>
  index.operations.some(({ request }) => request.type === 'set_mode' && request.mode === 'lww'),
)

/** The fields that decide an entry's conflicts, as far as clients saw them. Equal values share an ID, so those have none. */
export function getWriteVersion(run: IndexedTrace, key: string, entryId: Value): WriteVersion | undefined {
  const versions = (getOperations(run).get(entryId) ?? []).map((write) =>
    readVersion(write, key, ignoresVectors(run)),
  )
  return new Set(versions.map((version) => JSON.stringify(version))).size === 1 ? versions[0] : undefined
}

/** The fields that decide one write's conflicts, from its request and its reply. */
export function readVersion(
  { request, reply, node }: Operation,
  key: string,
  isLwwMode: boolean,
): WriteVersion | undefined {
  const merged = isRecord(request.entries) ? request.entries[key] : undefined
  if (isRecord(merged) && typeof merged.ts === 'number')
    return { value: merged.value ?? null, ts: merged.ts, node: String(merged.node), isMerge: true }
  const { value = null } = request
  const { ts, vc } = reply?.body ?? { ts: undefined, vc: undefined }
  if (request.type === 'vv_write')
    return isVersionVector(vc) && !isLwwMode ? { value, vc, isMerge: false } : undefined
  return typeof ts === 'number' ? { value, ts, node, isMerge: false } : undefined
}
