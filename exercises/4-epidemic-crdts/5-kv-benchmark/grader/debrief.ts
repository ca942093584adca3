import { type DebriefSpec, format, type Run, sum, ungradedRuns } from '#checks'
import { convergeWithinMs, planSeeds } from '#scenarios'
import { isKeyNotFound } from '#stores'
import {
  formatStoreEntry,
  getMessageBytes,
  isToOtherNode,
  type Operation,
  roundToMicrosecond,
  type StoreWrite,
} from '#trace'
import { findPercentile, getWrites } from './checks.ts'
import { type DebriefFault, fixedLoad, load, partitionMs, planFixedLoad } from './scenarios.ts'

const seeds = 3

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (size: number, fault: DebriefFault) => {
      const runs = await Promise.all(planSeeds(seeds, (rng) => planFixedLoad(rng, size, fault)).map(run))
      return { size, fault, runs, ...measureStore(runs) }
    }
    // Every other row differs from the baseline in one way.
    const rows = await Promise.all([
      measure(10, 'none'),
      measure(5, 'none'),
      measure(25, 'none'),
      measure(10, '10% loss'),
      measure(10, 'partition'),
    ])
    const [baseline, , , , partitioned] = rows
    const { writes, readDelayMs } = fixedLoad
    const loadDuration = format.duration(load.to - load.from)
    const staleWithoutFaults = format.percent(baseline.staleFraction)
    const staleWithPartition = format.percent(partitioned.staleFraction)
    return {
      summary:
        `On ${baseline.size} nodes without faults, your median write ${describeConvergence(baseline.medianMs)}. ` +
        'A write has converged when the slowest replica has it or a newer value.' +
        describeOwnReport(baseline.runs),
      table: {
        columns: [
          { heading: 'nodes' },
          { heading: 'fault' },
          { heading: 'median', unit: 'ms' },
          { heading: 'p95', unit: 'ms' },
          { heading: 'max', unit: 'ms' },
          { heading: 'msgs/write' },
          { heading: 'bytes/write', unit: 'bytes' },
          { heading: 'stale', unit: 'fraction' },
        ],
        rows: rows.map((row) => [
          row.size,
          row.fault,
          row.medianMs,
          row.p95Ms,
          row.maxMs,
          row.msgsPerWrite,
          row.bytesPerWrite,
          row.staleFraction,
        ]),
      },
      ...(rows.some(({ maxMs }) => maxMs === null || maxMs > convergeWithinMs) && ungradedRuns),
      method:
        `${writes} writes in ${loadDuration}, on ${seeds} seeds. ` +
        `Costs include replies and ${format.duration(convergeWithinMs)} of idle gossip.`,
      limitation:
        `on ${baseline.size} nodes, ` +
        `${staleWithoutFaults} of reads ${readDelayMs} ms after a write were stale without faults, ` +
        `and ${staleWithPartition} with a ${format.duration(partitionMs)} partition. ` +
        'To rule out stale reads, a store must wait for its peers, and reject some requests during a partition.',
    }
  },
}

/** A sentence to append, with the figures that the learner's own code reported. */
function describeOwnReport([run]: Run[]): string {
  const reported = run?.exchanges('bench_report')[0]?.reply.convergence_ms
  const { p50, p95 } = (reported ?? {}) as { p50?: unknown; p95?: unknown }
  if (typeof p50 !== 'number' || typeof p95 !== 'number') return ''
  return ` In one run, your n1 reported a median of ${format.duration(p50)} and a p95 of ${format.duration(p95)} for its own arrivals.`
}

const describeConvergence = (ms: number | null) =>
  ms === null ? 'never converged' : `converged in ${format.duration(ms)}`

/** Pools the writes and reads of the runs. A write that never converged counts as the slowest, and is shown as null. */
export function measureStore(runs: Run[]) {
  const durations = runs.flatMap((run) => getWrites(run).map((write) => measureConvergence(run, write)))
  const getPercentile = (percent: number) => {
    const ms = findPercentile(durations, percent)
    return Number.isFinite(ms) ? ms : null
  }
  const messages = runs.flatMap((run) => run.messages({ since: 0 }).filter(isToOtherNode))
  const bytes = sum(messages.map(getMessageBytes))
  const staleness = runs.flatMap((run) => run.requests('bench_read').map((read) => isStale(run, read)))
  return {
    medianMs: getPercentile(50),
    p95Ms: getPercentile(95),
    maxMs: getPercentile(100),
    msgsPerWrite: messages.length / durations.length,
    bytesPerWrite: bytes / durations.length,
    staleFraction: staleness.filter(Boolean).length / staleness.length,
  }
}

/**
 * The time from a write's arrival until every node had that value, a later write to the same key, or the key's final
 * value. A write that is overwritten in flight therefore still converges. Infinity if it never did.
 */
export function measureConvergence(run: Run, { key, node: writer, received }: StoreWrite): number {
  // With logical clocks, an earlier concurrent write may be the one that wins.
  const replacesIt = ({ entryId }: StoreWrite) =>
    (run.replicas.learned(entryId).get(writer)?.id ?? -1) > received.id
  const sufficient = getWrites(run)
    .filter((write) => write.key === key)
    .filter(
      (write) =>
        write.received.id >= received.id ||
        replacesIt(write) ||
        run.replicas.nodesMissing(write.entryId).length === 0,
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
