// The metrics that reports, examples, debriefs and comparisons share, so that each name has one definition.
// Times are in simulated ms. Latency and coverage have meaning only if values are never removed or overwritten.

import { mean, quantile, sum } from '../../../common/collections.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import { getMessageBytes } from '../../../simulator/trace/metrics.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { broadcastWorkload, findWrites } from './set-workload.ts'

/** The messages that nodes sent each other, including replies and drops. By default, it leaves out only startup. */
export function measureTraffic(run: Run, since = 0, before = Infinity) {
  const sent = run.messages({ since, before })
  return { messages: sent.length, bytes: sum(sent.map(getMessageBytes)) }
}

/** The traffic per node and second. */
export function measureTrafficRate(run: Run, since: number, before: number) {
  const { messages, bytes } = measureTraffic(run, since, before)
  const seconds = (before - since) / 1000
  return { messages: messages / run.nodes.length / seconds, bytes: bytes / run.nodes.length / seconds }
}

/** The values that clients wrote, each with the time of its first request. */
export function listWrittenValues(run: Run, workload = broadcastWorkload) {
  return [...findWrites(run, workload)].map(([value, writes]) => ({
    value,
    requestedAt: Math.min(...writes.map(({ invokedAt }) => invokedAt)),
    isAcked: writes.some(isAcknowledged),
  }))
}

export function listAckedValues(run: Run, workload = broadcastWorkload) {
  return listWrittenValues(run, workload).filter(({ isAcked }) => isAcked)
}

/**
 * A value's latency: the time until `fraction` of the nodes have stored it, or Infinity if they never do. It starts at the
 * request. Otherwise, nodes could look fast by hiding a value and then revealing it simultaneously.
 */
export function measureLatency(
  run: Run,
  { value, requestedAt }: { value: Value; requestedAt: number },
  { nodes = run.liveNodes, fraction = 1 } = {},
): number {
  const learned = run.replicas.learned(value)
  const arrivalTimes = nodes.flatMap((node) => learned.get(node)?.at ?? []).sort((a, b) => a - b)
  return (arrivalTimes[Math.ceil(fraction * nodes.length) - 1] ?? Infinity) - requestedAt
}

/** The median and maximum latency of the acknowledged values. Each is null if its value never spread that far. */
export function summarizeLatency(run: Run, { workload = broadcastWorkload, fraction = 1 } = {}) {
  const latencies = listAckedValues(run, workload).map((write) => measureLatency(run, write, { fraction }))
  return { medianMs: finiteOrNull(quantile(latencies, 0.5)), maxMs: finiteOrNull(quantile(latencies, 1)) }
}

/** For each acknowledged value, lists the live nodes that lack it at the end. */
export function findMissingCopies(run: Run, workload = broadcastWorkload): string[][] {
  return listAckedValues(run, workload).map(({ value }) => run.replicas.nodesMissing(value))
}

export function countIncompleteValues(run: Run, workload = broadcastWorkload): number {
  return findMissingCopies(run, workload).filter((nodes) => nodes.length > 0).length
}

/** The fraction of (acknowledged value, live node) pairs that were delivered by the end of the run. */
export function measureCoverage(run: Run, nodes = run.liveNodes): number {
  const values = findMissingCopies(run)
  const missing = values.flat().filter((node) => nodes.includes(node))
  return values.length === 0 ? 0 : 1 - missing.length / (values.length * nodes.length)
}

/**
 * The time from `from` until the last change to any replica. Null if the run didn't converge: the live nodes differ at
 * the end, or they lack an acknowledged broadcast. The default start sees no other kind of write, so a CRDT needs `from`.
 */
export function measureTimeToConverge(run: Run, from = findLastWriteOrRecovery(run)): number | null {
  const heldValues = new Set(run.liveNodes.flatMap((node) => run.replicas.valuesAt(node)))
  const nodesDiffer = [...heldValues].some((value) => run.replicas.nodesMissing(value).length > 0)
  const lastChange = run.events('learn', 'forget').at(-1)
  if (lastChange === undefined || nodesDiffer || countIncompleteValues(run) > 0) return null
  return Math.max(0, lastChange.at - from)
}

/** The time of the last new broadcast, heal or restart. */
function findLastWriteOrRecovery(run: Run): number {
  const writeTimes = listWrittenValues(run).map(({ requestedAt }) => requestedAt)
  const recoveryTimes = [...run.events('heal'), ...listRestarts(run)].map(({ at }) => at)
  return Math.max(0, ...writeTimes, ...recoveryTimes)
}

/**
 * The mean time from a restart until that node has every value again, or null if one never does. Each node may restart
 * only once, after the last write.
 */
export function measureTimeToCatchUp(run: Run): number | null {
  const values = listWrittenValues(run).filter(({ value }) => run.replicas.stored.has(value))
  const delays = listRestarts(run).map(({ node, at }) => {
    const hasEveryValue = values.every(({ value }) => run.replicas.has(node, value, { id: Infinity }))
    const lastArrival = run.events('learn').findLast((event) => event.node === node)
    return hasEveryValue && lastArrival ? lastArrival.at - at : Infinity
  })
  return finiteOrNull(mean(delays))
}

const listRestarts = (run: Run) => run.events('start').filter(({ isRestart }) => isRestart)

const finiteOrNull = (ms: number | undefined) => (ms !== undefined && Number.isFinite(ms) ? ms : null)
