// The timestamps and vectors that a store's replies returned.

import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import {
  areVectorsEqual,
  dominates,
  formatVector,
  isVersionVector,
} from '../../simulator/protocol/version-vector.ts'
import type { StoredVersion, TraceEvent } from '../../simulator/trace/event.ts'
import { foldEventsOfKind } from '../../simulator/trace/incremental.ts'
import type { Moment } from './model.ts'
import type { RegisterWrite } from './register-writes.ts'

/** One version of an entry, and each time that a node's reads began to return it. */
type SeenVersion = { entry: Value; version: StoredVersion | undefined; reads: { node: string; at: number }[] }

/** From the simulated time `at`, a node returned an entry with `count` versions, which `text` identifies. */
type Reading = { at: number; count: number; text: string }

const indexVersions = memoizeFold(() => {
  const byKey = new Map<string, Map<string, SeenVersion>>()
  const readings = new Map<string, Reading[]>()
  let firstUnversionedAt = Infinity
  function append(event: TraceEvent): void {
    if (event.kind !== 'learn' && event.kind !== 'restamp') return
    const { node, at, value: entry } = event
    const key = String(event.record?.key)
    const ofKey = byKey.getOrInsertComputed(key, () => new Map<string, SeenVersion>())
    const ids: string[] = []
    for (const version of event.siblingVersions ?? [event.version]) {
      const id = `${entry} ${typeof version === 'object' ? formatVector(version) : version}`
      if (version === undefined) firstUnversionedAt = Math.min(firstUnversionedAt, at)
      ofKey.getOrInsert(id, { entry, version, reads: [] }).reads.push(event)
      ids.push(id)
    }
    const own = readings.getOrInsert(`${node} ${entry}`, [])
    own.push({ at, count: ids.length, text: ids.sort().join() })
  }
  return { append, read: () => ({ byKey, readings, firstUnversionedAt }) }
})

/** The latest reading of each of these entries on the node. */
export function listReadings({ network, at }: Moment, node: string, entries: { value: Value }[]): Reading[] {
  const { readings } = indexVersions(network)
  return entries.flatMap(
    ({ value }) => readings.get(`${node} ${value}`)?.findLast((reading) => reading.at <= at) ?? [],
  )
}

const listRepeats = memoizeFold(() => foldEventsOfKind('repeat'))

/**
 * Whether a read has listed the same version twice, or a sibling whose vector is too long for a trace. The trace then
 * lacks part of that read, so it can't tell if reads are equal.
 */
export function hasIncompleteRead({ network, at }: Moment): boolean {
  const { replicas } = network.trace.plan
  const hasVectors = replicas?.kind === 'register-store' && replicas.conflicts === 'siblings'
  if (hasVectors && indexVersions(network).firstUnversionedAt <= at) return true
  return listRepeats(network).some(
    (repeat) =>
      repeat.at <= at && listReadings({ network, at: repeat.at }, repeat.node, [repeat])[0]?.count === 1,
  )
}

/** An ack also reveals a version, even if the node never stores it, or it's too long for a trace. */
function toSeenVersion({ entry, node, acknowledged, operation: { reply } }: RegisterWrite): SeenVersion[] {
  const version = reply?.body.vc ?? reply?.body.ts
  if (!acknowledged || !(typeof version === 'number' || isVersionVector(version))) return []
  return [{ entry: entry.value, version, reads: [{ node, at: acknowledged.at }] }]
}

/**
 * The entries that a key must converge to, whatever the faults and requests were. A correct node gives up a version only
 * for a newer one, so these are the newest that any node has returned since it last crashed. Undefined if the replies
 * don't prove it, because they have no versions, or two values tie.
 */
export function findNewestEntries(
  { network, at }: Moment,
  key: string,
  writes: RegisterWrite[],
): Value[] | undefined {
  const getCrashTime = (node: string) =>
    network.propagation.health.get(node)?.findLast((change) => change.state === 'down' && change.at <= at)
      ?.at ?? -Infinity
  const neverStored = writes.filter(({ entry }) => entry.presence.size === 0).flatMap(toSeenVersion)
  const onlyWrites = new Map(
    writes.filter(({ isUnique }) => isUnique).map((write) => [write.entry.value, write]),
  )
  let newest: { entry: Value; version: StoredVersion }[] = []
  for (const seen of [...(indexVersions(network).byKey.get(key)?.values() ?? []), ...neverStored]) {
    const { entry, reads } = seen
    if (!reads.some((read) => read.at <= at && read.at > getCrashTime(read.node))) continue
    const write = onlyWrites.get(entry)
    const version = seen.version ?? (write && toSeenVersion(write)[0]?.version)
    if (version === undefined) return undefined
    if (newest.some((other) => isNewer(other.version, version))) continue
    newest = [...newest.filter((other) => !isNewer(version, other.version)), { entry, version }]
  }
  const hasTie = newest.some((a) => newest.some((b) => a !== b && isTie(a.version, b.version)))
  return hasTie || newest.length === 0 ? undefined : newest.map(({ entry }) => entry)
}

function isNewer(a: StoredVersion, b: StoredVersion): boolean {
  return typeof a === 'object' && typeof b === 'object' ? dominates(a, b) : a > b
}

function isTie(a: StoredVersion, b: StoredVersion): boolean {
  return typeof a === 'object' && typeof b === 'object' ? areVectorsEqual(a, b) : a === b
}
