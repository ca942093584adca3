import { isForward } from '../../../simulator/trace/trace-index.ts'
import { formatTime, formatType, pluralize } from '../format.ts'
import { findPartitions, lastHealTime } from '../network/partitions.ts'
import { type Run, runEndTime } from '../run.ts'
import { treeMessageType } from '../values/first-arrivals.ts'

/** So long after the heal nobody tried before it may be said that nobody tries any more. */
const silentMs = 5000

/**
 * While a partition stood nodes gossiped into it, and after the heal nobody ever gossiped across again, though on the
 * one side or the other gossip went on: whoever did not answer then was struck off.
 */
export function detectEvictedPeers(run: Run): string | undefined {
  const cuts = findPartitions(run)
  const healedAt = lastHealTime(cuts)
  if (healedAt === undefined || runEndTime(run) < healedAt + silentMs) return undefined
  const crosses = ({ src, dest }: { src: string; dest: string }) =>
    cuts.some(({ links }) => links.has(`${src}>${dest}`))
  const gossip = run.index.serverMessages.filter(
    (sent) => isForward(sent) && sent.event.body.type !== treeMessageType,
  )
  const across = gossip.filter(({ event }) => crosses(event))
  const lost = across.filter(({ drops }) => drops.some(({ reason }) => reason === 'cut'))
  const later = gossip.filter(({ event }) => event.at > healedAt + silentMs && !crosses(event))
  const last = lost.at(-1)
  if (last === undefined || later.length === 0) return undefined
  if (across.some(({ event }) => event.at >= healedAt)) return undefined
  const { src, dest, at, body } = last.event
  return `Into the partition ${pluralize(lost.length, 'message')} of gossip went, and the last was ${formatType(body.type)} from ${src} to ${dest} at ${formatTime(at)}. It healed at ${formatTime(healedAt)}. After that nobody sent anybody on the other side any gossip; within the sides there were ${pluralize(later.length, 'message')} of it from ${formatTime(healedAt + silentMs)} on.`
}
