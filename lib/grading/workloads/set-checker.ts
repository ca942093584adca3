import { type Json, valueKey } from '../../simulator/protocol/message.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { WorkloadResult } from './workload-result.ts'

export const setRequests = {
  broadcast: { write: 'broadcast', field: 'message', list: 'messages' },
  'g-set': { write: 'add', field: 'element', list: 'value' },
}
export type SetRequests = typeof setRequests.broadcast

/** `shows` has a 1 at the place of each write whose value the read showed. */
type Read = { invokedAt: number; answeredAt: number; shows: Uint8Array }

/**
 * What became of each value that clients added, told from their reads alone, as Jepsen's set-full does: a value is known once its
 * write was acknowledged or a read showed it. It is stable if from some moment on all reads show it, and lost if the last do not.
 */
export function checkSetWorkload(
  operations: Operation[],
  { write, field, list }: SetRequests,
  lastAt: number,
): WorkloadResult {
  const reads: Read[] = []
  const duplicates = new Set<Json>()
  const unwritten = new Map<string, Json>()
  const writes = operations.filter(({ request }) => request.type === write)
  const places = new Map(writes.map(({ request }, place) => [request[field], place]))
  for (const { request, invokedAt, reply } of operations) {
    const values = reply?.body[list]
    if (request.type !== 'read' || reply === undefined || !Array.isArray(values)) continue
    const shows = new Uint8Array(writes.length)
    for (const value of values) {
      const place = places.get(value)
      if (place === undefined) unwritten.set(valueKey(value), value)
      else if (shows[place] === 1) duplicates.add(value)
      else shows[place] = 1
    }
    // The last reads count as made at one moment, so that each of them must show what another does.
    reads.push({ invokedAt: Math.min(invokedAt, lastAt), answeredAt: Math.min(reply.at, lastAt), shows })
  }
  reads.sort((a, b) => a.invokedAt - b.invokedAt)
  const latencies: number[] = []
  const [lost, neverRead, stale]: Json[][] = [[], [], []]
  for (const [place, { request, reply }] of writes.entries()) {
    const value = request[field] ?? null
    const acknowledgedAt = reply?.body.type === `${write}_ok` ? reply.at : Number.POSITIVE_INFINITY
    const showing = reads.filter(({ shows }) => shows[place] === 1)
    const knownAt = showing.reduce((first, { answeredAt }) => Math.min(first, answeredAt), acknowledgedAt)
    const lastWithout = reads.findLast(({ shows, invokedAt }) => shows[place] === 0 && invokedAt >= knownAt)
    const lastWith = showing.at(-1)
    if (lastWithout !== undefined && lastWithout.invokedAt >= (lastWith?.invokedAt ?? 0)) lost?.push(value)
    else if (lastWith === undefined) neverRead?.push(value)
    else {
      const latency = lastWithout === undefined ? 0 : lastWithout.invokedAt - knownAt
      latencies.push(latency)
      if (latency > 0) stale?.push(value)
    }
  }
  latencies.sort((a, b) => a - b)
  const phantoms = [...unwritten.values()]
  const isWrong = (lost?.length ?? 0) + duplicates.size + phantoms.length > 0
  const at = (share: number) =>
    Math.round(latencies[Math.min(latencies.length - 1, Math.floor(share * latencies.length))] ?? 0)
  return {
    valid: isWrong ? false : latencies.length > 0 || 'unknown',
    ...{ attemptCount: writes.length, stableCount: latencies.length, staleCount: stale?.length ?? 0 },
    ...{ lostCount: lost?.length ?? 0, lost: lost ?? [], neverReadCount: neverRead?.length ?? 0 },
    ...{ neverRead: neverRead ?? [], duplicates: [...duplicates], phantoms },
    stableLatencies: { 0: at(0), 0.5: at(0.5), 0.95: at(0.95), 0.99: at(0.99), 1: at(1) },
  }
}
