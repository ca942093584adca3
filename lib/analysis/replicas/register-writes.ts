import { groupBy } from '../../common/collections.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { getWritesByEntry } from '../../rules/checks/store/history.ts'
import {
  compareEntries,
  findVersionedWrites,
  hasSeenWrite,
  isLwwMode,
  type Timestamp,
} from '../../rules/checks/store/write-order.ts'
import { isRecord } from '../../simulator/protocol/message.ts'
import { findMaximalVersions, type VersionVector } from '../../simulator/protocol/version-vector.ts'
import { isAcknowledged, type Operation } from '../../simulator/trace/trace-index.ts'
import type { StoreWrite } from '../../simulator/trace/writes.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'

/** A client's write or merge of one entry, with the fields that decide its conflicts, as far as clients saw them. */
export type RegisterWrite = StoreWrite & {
  entry: PropagatedValue
  /** False if a client wrote the same value to the key again, because the observer can't tell those writes apart. */
  isUnique: boolean
  /** A merged entry brings its own timestamp, so it may rightly lose to an older one. */
  isMerge: boolean
  timestamp: Timestamp | undefined
  vc: VersionVector | undefined
}

/** The writes that took effect, by key, in order of arrival. */
export const getRegisterWrites = memoizePerRun((network: NetworkView) => {
  const operationsByEntry = getWritesByEntry(network)
  const versioned = isLwwMode(network) ? [] : findVersionedWrites(network)
  const vectors = new Map(versioned.map(({ operation, vc }) => [operation, vc]))
  const writes = network.propagation.values.flatMap((entry) => {
    const operations = operationsByEntry.get(entry.value) ?? []
    const key = String(entry.record?.key)
    return operations.flatMap((operation): RegisterWrite[] => {
      const { node, sent, request } = operation
      const [received] = sent.deliveries
      const acknowledged = isAcknowledged(operation) ? sent.reply?.event : undefined
      // Without an ack, a write counts only if the node stored it.
      if (!received || !(acknowledged || entry.presence.has(node))) return []
      return [
        {
          key,
          value: entry.record?.value ?? null,
          entryId: String(entry.value),
          node,
          operation,
          received,
          acknowledged,
          entry,
          isUnique: operations.length === 1,
          isMerge: isRecord(request.entries),
          timestamp: readTimestamp(operation, key),
          vc: vectors.get(operation),
        },
      ]
    })
  })
  writes.sort((a, b) => a.received.id - b.received.id)
  return groupBy(writes, ({ key }) => key)
})

function readTimestamp({ request, reply, node }: Operation, key: string): Timestamp | undefined {
  const merged = isRecord(request.entries) ? request.entries[key] : undefined
  const source = isRecord(merged) ? merged : { ts: reply?.body.ts, node }
  return typeof source.ts === 'number'
    ? { ts: source.ts, node: typeof source.node === 'string' ? source.node : '' }
    : undefined
}

/** The writes to one key that no other has replaced. Without siblings, several remain if replies don't reveal the winner. */
export function findSurvivingWrites(writes: RegisterWrite[], keepsSiblings: boolean): RegisterWrite[] {
  let survivors: RegisterWrite[] = []
  for (const write of writes) {
    if (hasVector(write)) {
      survivors = findMaximalVersions([...survivors.filter(hasVector), write])
      continue
    }
    // Causality comes first, so that a program's wrong timestamps can't make its wrong result look expected.
    const rivals = [...survivors.filter((earlier) => !overwrites(write, earlier)), write]
    survivors = keepsSiblings ? rivals : rivals.filter((own) => !rivals.some((other) => losesTo(own, other)))
  }
  return survivors
}

const hasVector = (write: RegisterWrite): write is RegisterWrite & { vc: VersionVector } =>
  write.vc !== undefined

function overwrites(write: RegisterWrite, earlier: RegisterWrite): boolean {
  const [stored] = (earlier.isUnique && earlier.entry.presence.get(write.node)) || []
  return !write.isMerge && hasSeenWrite(write, earlier, stored?.startEvent.id)
}

function losesTo({ timestamp: a }: RegisterWrite, { timestamp: b }: RegisterWrite): boolean {
  return a !== undefined && b !== undefined && compareEntries(a, b) < 0
}
