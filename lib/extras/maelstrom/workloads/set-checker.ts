import { quantile } from '../../../common/collections.ts'
import { type Json, valueKey } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { WorkloadResult } from './workload-result.ts'

/** `write` is the request type that adds a value, `field` holds that value, and `list` holds a read's values. */
export const setRequests = {
  broadcast: { write: 'broadcast', field: 'message', list: 'messages' },
  'g-set': { write: 'add', field: 'element', list: 'value' },
}
export type SetRequests = typeof setRequests.broadcast

/** `seen[i]` is 1 if the read returned the value of write i. */
type Read = { invokedAt: number; repliedAt: number; seen: Uint8Array }

type WriteOutcome = { kind: 'lost' | 'never-read' } | { kind: 'stable'; latencyMs: number }

/**
 * Classifies each written value from the client history, like Jepsen's set-full checker. A value is known once it's
 * acknowledged or read. It's stable if all reads after some point return it, and lost if the final reads don't.
 */
export function checkSetWorkload(
  operations: Operation[],
  { write, field, list }: SetRequests,
  finalReadsAt: number,
): WorkloadResult {
  const writes = operations.filter(({ request }) => request.type === write)
  const written = writes.map(({ request }) => request[field])
  const { reads, duplicates, phantoms } = collectReads(operations, list, written, finalReadsAt)
  const outcomes = writes.map(({ reply }, index) =>
    classifyWrite(reads, index, reply?.body.type === `${write}_ok` ? reply.at : Infinity),
  )
  const listValues = (kind: WriteOutcome['kind']) =>
    written.filter((_, index) => outcomes[index]?.kind === kind).map((value) => value ?? null)
  const lost = listValues('lost')
  const neverRead = listValues('never-read')
  const latencies = outcomes.flatMap((outcome) => (outcome.kind === 'stable' ? outcome.latencyMs : []))
  const isInvalid = lost.length + duplicates.length + phantoms.length > 0
  return {
    valid: isInvalid ? false : latencies.length > 0 || 'unknown',
    attemptCount: writes.length,
    stableCount: latencies.length,
    staleCount: latencies.filter((ms) => ms > 0).length,
    lostCount: lost.length,
    lost,
    neverReadCount: neverRead.length,
    neverRead,
    duplicates,
    phantoms,
    ...(latencies.length > 0 && {
      stableLatencies: Object.fromEntries(
        [0, 0.5, 0.95, 0.99, 1].map((fraction) => [fraction, quantile(latencies, fraction) as number]),
      ),
    }),
  }
}

/** The successful reads in order, and the values that a read listed twice or that no client wrote. */
function collectReads(
  operations: Operation[],
  list: string,
  written: (Json | undefined)[],
  finalReadsAt: number,
) {
  const reads: Read[] = []
  const duplicates = new Set<Json>()
  const unwritten = new Map<string, Json>()
  const writeIndexes = new Map(written.map((value, index) => [value, index]))
  for (const { request, invokedAt, reply } of operations) {
    const values = reply?.body[list] ?? []
    if (request.type !== 'read' || reply?.body.type !== 'read_ok' || !Array.isArray(values)) continue
    const seen = new Uint8Array(written.length)
    for (const value of values) {
      const index = writeIndexes.get(value)
      if (index === undefined) unwritten.set(valueKey(value), value)
      else if (seen[index] === 1) duplicates.add(value)
      else seen[index] = 1
    }
    // Treat the final reads as simultaneous, so that they must all agree.
    reads.push({
      invokedAt: Math.min(invokedAt, finalReadsAt),
      repliedAt: Math.min(reply.at, finalReadsAt),
      seen,
    })
  }
  reads.sort((a, b) => a.invokedAt - b.invokedAt)
  return { reads, duplicates: [...duplicates], phantoms: [...unwritten.values()] }
}

function classifyWrite(reads: Read[], index: number, acknowledgedAt: number): WriteOutcome {
  const readsWithValue = reads.filter(({ seen }) => seen[index] === 1)
  const knownAt = readsWithValue.reduce((first, { repliedAt }) => Math.min(first, repliedAt), acknowledgedAt)
  const lastAbsent = reads.findLast(({ seen, invokedAt }) => seen[index] === 0 && invokedAt >= knownAt)
  const lastPresent = readsWithValue.at(-1)
  if (lastAbsent !== undefined && lastAbsent.invokedAt >= (lastPresent?.invokedAt ?? 0))
    return { kind: 'lost' }
  if (lastPresent === undefined) return { kind: 'never-read' }
  // Jepsen truncates to whole milliseconds before it decides whether a value was stale.
  return { kind: 'stable', latencyMs: lastAbsent ? Math.floor(lastAbsent.invokedAt - knownAt) : 0 }
}
