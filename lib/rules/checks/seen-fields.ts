import { isDeepStrictEqual } from 'node:util'
import { pick } from 'es-toolkit/object'
import { isClient } from '../../simulator/protocol/message.ts'
import { areVectorsEqual } from '../../simulator/protocol/version-vector.ts'
import type { StoredVersion, TraceEvent } from '../../simulator/trace/event.ts'
import { formatStoreEntry } from '../../simulator/trace/writes.ts'
import type { Run } from './run.ts'
import { isTie, type StateComparison, type StateRow } from './state-comparison.ts'

/**
 * A check takes each value's timestamp, writer, clock and vector from the original write, but a buggy node may have
 * stored or sent others. So a stored value gets only the timestamp or vector that a read returned with it, and a value
 * from a peer keeps a timestamp, writer or vector only if the message had it. In a tie, a stored value keeps its writer
 * and that writer's clock, which are facts about the write, because they decide.
 */
export function omitUnseenFields(
  run: Run,
  comparison: StateComparison,
  trigger: TraceEvent,
): StateComparison {
  const observations = run.events('learn', 'restamp').filter(({ node }) => node === comparison.node)
  function findVersion({ role, value }: StateRow): StoredVersion | undefined {
    if (value === undefined) return undefined
    const entryId = formatStoreEntry(String(comparison.subject), value)
    return observations
      .filter((event) => event.value === entryId)
      .findLast(({ id, cause }) => id < trigger.id || (role === 'has' && cause === trigger.id))?.version
  }
  const isFromPeer = trigger.kind === 'deliver' && !isClient(trigger.src)
  const sentRows = comparison.rows.map((row) =>
    row.role === 'received' && isFromPeer ? keepSentFields(row, run.messageOf(trigger).event.body) : row,
  )
  // The reasons compare versions as they were written, so they could contradict a version that the node changed.
  const isRestamped = comparison.rows.some((row) => row.role === 'had' && differsFrom(row, findVersion(row)))
  const reasonedRows = isRestamped ? sentRows.map(({ reason: _, ...row }) => row) : sentRows
  const rows = reasonedRows.map((row: StateRow) => {
    if (row.role !== 'had' && row.role !== 'has') return row
    const stored = toStoredRow(row, findVersion(row))
    return reasonedRows.some(isTie) ? { ...stored, ...pick(row, ['node', 'clock']) } : stored
  })
  return { ...comparison, rows }
}

function toStoredRow(written: StateRow, version: StoredVersion | undefined): StateRow {
  const { ts, vc, node: _node, clock: _clock, ...row } = written
  if (ts !== undefined && typeof version === 'number') return { ...row, ts: version }
  if (vc !== undefined && typeof version === 'object') return { ...row, vc: version }
  return row
}

function differsFrom({ ts, vc }: StateRow, version: StoredVersion | undefined): boolean {
  if (typeof version === 'number') return ts !== undefined && ts !== version
  return vc !== undefined && version !== undefined && !areVectorsEqual(vc, version)
}

function keepSentFields(row: StateRow, body: unknown): StateRow {
  const sent = listAdjacentFields(body, row.value)
  const kept = { ...row }
  for (const field of ['ts', 'node', 'vc'] as const) {
    if (row[field] === undefined || sent.some((other) => isDeepStrictEqual(other, row[field]))) continue
    delete kept[field]
    // The reason compares these fields.
    delete kept.reason
  }
  return kept
}

/** The contents of the objects and arrays that directly contain the value. */
function listAdjacentFields(content: unknown, value: unknown): unknown[] {
  if (typeof content !== 'object' || content === null) return []
  const parts = Object.values(content)
  if (parts.some((part) => isDeepStrictEqual(part, value))) return parts
  return parts.flatMap((part) => listAdjacentFields(part, value))
}
