import { type DebriefSpec, format, type Run, sum } from '#checks'
import { isKeyNotFound } from '#stores'
import {
  envelopeBytes,
  formatStoreEntry,
  isToOtherNode,
  type Operation,
  roundToMicrosecond,
  type StoreWrite,
} from '#trace'
import { findPercentile, getWrites } from './checks.ts'

export const debrief: DebriefSpec = {
  scenarios: ['replicas-5', 'replicas-10', 'replicas-25', 'replicas-25-loss', 'replicas-25-partition'],
  measure({ getGradedRuns }) {
    const measure = (scenario: string, fault = 'none') => ({
      fault,
      ...measureStore(getGradedRuns(scenario)[0]),
    })
    const [small, large] = [measure('replicas-5'), measure('replicas-25')]
    const partitioned = measure('replicas-25-partition', 'partition')
    const rows = [small, measure('replicas-10'), large, measure('replicas-25-loss', '10% loss'), partitioned]
    return {
      summary: `A write cost your store ${format.metric(small.msgsPerWrite)} messages on ${small.nodes} nodes and ${format.metric(large.msgsPerWrite)} on ${large.nodes}, counting replies and idle gossip. The larger clusters also got more writes. A read is stale if it misses a write.`,
      table: {
        columns: [
          { heading: 'nodes' },
          { heading: 'fault' },
          { heading: 'median convergence', unit: 'ms' },
          { heading: 'messages/write' },
          { heading: 'bytes/write', unit: 'bytes' },
          { heading: 'stale reads', unit: 'fraction' },
        ],
        rows: rows.map((row) => [
          row.nodes,
          row.fault,
          row.medianMs,
          row.msgsPerWrite,
          row.bytesPerWrite,
          row.staleFraction,
        ]),
      },
      limitation: `on ${large.nodes} nodes, ${format.percent(large.staleFraction)} of your reads were stale without faults, and ${format.percent(partitioned.staleFraction)} with a partition. To rule out stale reads, a store must wait for its peers, and refuse some requests during a partition.`,
    }
  },
}

/** The program passed, so every request got a valid reply. */
export function measureStore(run: Run) {
  const writes = getWrites(run)
  const times = writes.map((write) => measureConvergence(run, write)).filter(Number.isFinite)
  const messages = run.messages().filter(isToOtherNode)
  const bytes = sum(messages.map(({ event }) => envelopeBytes(event.src, event.dest, event.body)))
  const reads = run.requests('bench_read')
  return {
    nodes: run.nodes.length,
    medianMs: times.length > 0 ? findPercentile(times, 50) : null,
    msgsPerWrite: messages.length / writes.length,
    bytesPerWrite: bytes / writes.length,
    staleFraction: reads.filter((read) => isStale(run, read)).length / reads.length,
  }
}

/**
 * The time from a write's arrival until every node had that value, a later write to the same key, or the key's final
 * value. A write that is overwritten in flight therefore still converges. Infinity if it never did.
 */
export function measureConvergence(run: Run, { key, received }: StoreWrite): number {
  const sufficient = getWrites(run)
    .filter((write) => write.key === key)
    .filter(
      (write) => write.received.id >= received.id || run.replicas.nodesMissing(write.entryId).length === 0,
    )
  const reachedAt = run.nodes.map((node) =>
    Math.min(...sufficient.flatMap(({ entryId }) => run.replicas.learned(entryId).get(node)?.at ?? [])),
  )
  return Math.max(0, roundToMicrosecond(Math.max(...reachedAt) - received.at))
}

/**
 * A read is stale if it returns no value, or an older one, after a write to its key was acknowledged. Writes
 * acknowledged at the same time count as equally recent.
 */
export function isStale(run: Run, read: Operation): boolean {
  const acks = getWrites(run).flatMap(({ key, entryId, acknowledged: ack }) =>
    key === read.request.key && ack && ack.id < read.sent.event.id ? { entryId, at: ack.at } : [],
  )
  if (isKeyNotFound(read)) return acks.length > 0
  const returned = formatStoreEntry(read.request.key as string, read.reply?.body.value ?? null)
  const newestAt = Math.max(...acks.map(({ at }) => at))
  return acks.some(({ entryId, at }) => entryId === returned && at < newestAt)
}
