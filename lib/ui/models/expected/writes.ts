import { groupBy } from '../../../common/collections.ts'
import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import { orderVersions } from '../../../grading/checks/state-comparison.ts'
import { getWritesByEntry } from '../../../grading/checks/store/history.ts'
import { ignoresVectors, readVersion, type WriteVersion } from '../../../grading/checks/store/write-order.ts'
import { dominates, isVersionVector, type VersionVector } from '../../../grading/checks/version-vector.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { isAcknowledged, type Operation } from '../../../simulator/trace/trace-index.ts'
import { hasHappened, type NetworkView } from '../cluster/network-view.ts'
import type { PropagatedValue } from '../cluster/propagation.ts'
import { isLoss } from '../cluster/write-order.ts'

/**
 * What every replica must converge to for one key: all of `entries`, or the same one of them. It's `one-of` if the
 * program's replies don't reveal which of several concurrent writes wins.
 */
export type ExpectedKey = { kind: 'all-of' | 'one-of'; entries: PropagatedValue[] }

type Write = {
  entry: PropagatedValue
  /** False if a client wrote the same value to the key again, because the observer can't tell those writes apart. */
  isUnique: boolean
  operation: Operation
  arrival: EventOf<'deliver'>
  version: WriteVersion | undefined
}

/** The expected entries of a key, given the requests that had arrived by time `at`. */
export function expectKey(network: NetworkView, key: string, at: number): ExpectedKey {
  const { writesByKey, usesVectors } = getStoreRun(network)
  const keepsSiblings = usesVectors || network.trace.plan.expects?.keepsConcurrentWrites
  const replaces = usesVectors ? hasInContext : overwrites
  let survivors: Write[] = []
  for (const write of writesByKey.get(key) ?? []) {
    if (!hasHappened(network, write.arrival, at)) break
    // Causality comes first, so that a program's wrong timestamps can't make its wrong result look expected.
    survivors = survivors.filter((earlier) => !replaces(write, earlier))
    if (keepsSiblings) survivors.push(write)
    else if (!survivors.some((other) => losesByTimestamp(write, other)))
      survivors = [...survivors.filter((other) => !losesByTimestamp(other, write)), write]
  }
  const entries = [...new Set(survivors.map(({ entry }) => entry))]
  return { kind: keepsSiblings || entries.length <= 1 ? 'all-of' : 'one-of', entries }
}

/** Whether the node had seen `earlier` when it accepted `write`. A merged entry brings its own timestamp instead. */
function overwrites({ operation: { node }, arrival, version }: Write, earlier: Write): boolean {
  if (version?.isMerge) return false
  const [stored] = (earlier.isUnique && earlier.entry.presence.get(node)) || []
  return earlier.operation.node === node || (stored !== undefined && stored.startId < arrival.id)
}

function losesByTimestamp(a: Write, b: Write): boolean {
  return isLoss(a.version && b.version && orderVersions(a.version, b.version))
}

/** Uses the contexts that clients sent. From the program's own vectors, it takes only the writer's count. */
function hasInContext(write: Write, earlier: Write): boolean {
  const count = earlier.version?.vc?.[earlier.operation.client] ?? 1
  return dominates(toVector(write, Infinity), toVector(earlier, count))
}

function toVector({ operation: { request, client } }: Write, count: number): VersionVector {
  return { ...(isVersionVector(request.context) ? request.context : {}), [client]: count }
}

const getStoreRun = memoizePerRun((network: NetworkView) => {
  const operationsByEntry = getWritesByEntry(network)
  const isLwwMode = ignoresVectors(network)
  const writes = network.propagation.values.flatMap((entry) => {
    const operations = operationsByEntry.get(entry.value) ?? []
    return operations.flatMap((operation): Write[] => {
      const [arrival] = operation.sent.deliveries
      // Without an ack, a write counts only if it took effect.
      if (!arrival || !(isAcknowledged(operation) || entry.presence.has(operation.node))) return []
      const version = readVersion(operation, String(entry.record?.key), isLwwMode)
      return [{ entry, isUnique: operations.length === 1, operation, arrival, version }]
    })
  })
  writes.sort((a, b) => a.arrival.id - b.arrival.id)
  return {
    writesByKey: groupBy(writes, ({ entry }) => String(entry.record?.key)),
    usesVectors: 'vv_write' in network.trace.plan.contract && !isLwwMode,
  }
})
