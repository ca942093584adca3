// The star's rules. A report's `lag_ms` promises that the node has every write that is older than that, or one that beats it.

import { failRequest, format, type Run, subjects } from '#checks'
import { convergeWithinMs } from '#scenarios'
import { describeWrite, formatKeyValue, getStoreHistory, type StoreEntry } from '#stores'
import type { StoreWrite } from '#trace'
import { isOpenAt } from '#trace'
import { clockToleranceMs, findOnlyWrite, getKeyWrites } from './checks.ts'

const maxLagMs = 2000

export const reportedLag = subjects.define('no report had lag_ms', (run) =>
  run.exchanges('bench_report').some(({ reply }) => typeof reply.lag_ms === 'number'),
)

/** `lag_ms` must be a number, and small once the cluster has been connected for 5 s. It's for runs without message loss. */
export function* reportsSmallLag(run: Run) {
  for (const { operation, node, reply, arrival, replyEvent } of run.exchanges('bench_report')) {
    const actual = reply.lag_ms
    if (actual === undefined) {
      yield failRequest(operation, { reason: 'missing-lag', message: `${node}'s report has no lag_ms.` })
    } else if (typeof actual !== 'number' || actual < -clockToleranceMs) {
      yield failRequest(operation, {
        reason: 'malformed-lag',
        replyField: 'lag_ms',
        message: `${node} reported lag_ms: ${format.value(actual)}. Expected a finite number that isn't negative.`,
        actual,
      })
    } else if (actual > maxLagMs && staysConnected(run, arrival.at - convergeWithinMs, replyEvent.at)) {
      yield failRequest(operation, {
        reason: 'lag-too-high',
        replyField: 'lag_ms',
        message:
          `${node} reported lag_ms: ${format.number(actual)}. Expected at most ${format.number(maxLagMs)}, ` +
          `because all nodes had been connected for the last ${format.duration(convergeWithinMs)}.` +
          describeBrokenLink(run, arrival.at),
        expected: maxLagMs,
        actual,
      })
    }
  }
}

/** A sentence to append if a link was broken, although the cluster was connected. */
function describeBrokenLink(run: Run, at: number): string {
  const [link] = run.partitionAt(at)?.links ?? []
  if (link === undefined) return ''
  return ` The link between ${format.list(link.split('>'))} was broken, but other nodes could relay their gossip.`
}

/** Whether every node has a path to every other node throughout the interval. */
function staysConnected(run: Run, from: number, to: number): boolean {
  if (from < 0) return false
  const partitions = run.partitions.filter((partition) => partition.from <= to && from < partition.to)
  const isOpen = (src: string, dest: string) => !partitions.some(({ links }) => links.has(`${src}>${dest}`))
  return run.nodes.every((start) => {
    const reached = new Set([start])
    for (const src of reached) for (const dest of run.nodes) if (isOpen(src, dest)) reached.add(dest)
    return reached.size === run.nodes.length
  })
}

/** `lag_ms` must be at least the age of each missing write. Ages are as of the request, and the store is as of the reply. */
export function* neverUnderstatesLag(run: Run) {
  for (const { operation, node, reply, arrival, replyEvent } of run.exchanges('bench_report')) {
    const actual = reply.lag_ms
    if (typeof actual !== 'number') continue
    const [oldest] = listMissingWrites(run, node, replyEvent.at)
    if (oldest === undefined) continue
    const { write, acknowledgedAt, stored } = oldest
    const ageMs = arrival.at - acknowledgedAt
    if (ageMs <= Math.max(actual, 0) + clockToleranceMs) continue
    const expected = Math.floor(ageMs)
    const state = stored
      ? `still had ${formatKeyValue(stored)}, which that write beats`
      : "didn't have that key"
    yield failRequest(operation, {
      reason: 'lag-too-low',
      replyField: 'lag_ms',
      message:
        `${node} reported lag_ms: ${format.number(actual)}. Expected at least ${format.number(expected)}, ` +
        `because ${write.node} had acknowledged ${formatKeyValue(write)} that many ms earlier, and ${node} ${state}.`,
      value: write.entryId,
      nodes: [node],
      expected,
      actual,
      steps: [describeWrite(write)],
    })
  }
}

/** The run's acknowledged writes that the node certainly hadn't caught up with at that time, oldest first. */
function listMissingWrites(run: Run, node: string, at: number) {
  const history = getStoreHistory(run)
  const missing = history.observedKeys.flatMap((key) => {
    const stored = history.spans(node, key).findLast((span) => isOpenAt(span, at))
    const writes = stored ? listWritesThatBeat(run, stored) : getKeyWrites(run, key)
    return writes.flatMap((write) =>
      write.acknowledged ? { write, acknowledgedAt: write.acknowledged.at, stored } : [],
    )
  })
  return missing.sort((a, b) => a.acknowledgedAt - b.acknowledgedAt)
}

/**
 * The program decides which of two concurrent writes wins, so a write is known to beat an entry only if some node stored
 * it after that entry. A value that was written twice proves nothing, because reads don't show which write a node has.
 */
function listWritesThatBeat(run: Run, entry: StoreEntry): StoreWrite[] {
  if (findOnlyWrite(run, entry.entryId) === undefined) return []
  return run.nodes.flatMap((node) => {
    const spans = getStoreHistory(run).spans(node, entry.key)
    const index = spans.findLastIndex(({ entryId }) => entryId === entry.entryId)
    return index === -1
      ? []
      : spans.slice(index + 1).flatMap((span) => findOnlyWrite(run, span.entryId) ?? [])
  })
}
