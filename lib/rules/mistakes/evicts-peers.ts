import { formatTime, pluralize } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import { treeMessageType } from '../checks/values/first-arrivals.ts'
import type { Mistake } from './mistake.ts'

/** How long to wait after the heal before concluding that the nodes have stopped trying. */
const gracePeriodMs = 5000

export const evictsPeers: Mistake = {
  slug: 'evicts-peers',
  title: "Gossip doesn't resume after a partition",
  cause:
    "The nodes stop contacting the peers that they couldn't reach, so the two sides never reconnect. " +
    'Look for a peer that is evicted, or a wait for its reply that never ends.',
  fix:
    "Check that the node keeps contacting a peer that didn't reply, " +
    "and that a timeout doesn't remove the peer or leave it marked as busy.",
  exampleTask: '2.5',
  reasons: ['value-missing'],
  /** Detects peers that were evicted during a partition: after the heal, gossip continues only within each side. */
  *evidence(run) {
    const { partitions, healedAt } = run
    if (healedAt === undefined || run.endsAt < healedAt + gracePeriodMs) return
    const crossesPartition = ({ src, dest }: { src: string; dest: string }) =>
      partitions.some(({ links }) => links.has(`${src}>${dest}`))
    const gossip = run.forwards().filter(({ event }) => event.body.type !== treeMessageType)
    const crossing = gossip.filter(({ event }) => crossesPartition(event))
    const lost = crossing.filter(({ drops }) => drops.some(({ reason }) => reason === 'partition'))
    const sameSide = gossip.filter(
      ({ event }) => event.at > healedAt + gracePeriodMs && !crossesPartition(event),
    )
    // If the nodes that lost messages went silent altogether, they may have stalled, or may never retry.
    const senders = new Set(lost.map(({ event }) => event.src))
    if (!sameSide.some(({ event }) => senders.has(event.src))) return
    if (crossing.some(({ event }) => event.at >= healedAt)) return
    const last = lost.at(-1)
    if (last === undefined) return
    const lostCount = pluralize(lost.length, 'gossip message')
    const sameSideCount = pluralize(sameSide.length, 'message')
    const graceEnd = formatTime(healedAt + gracePeriodMs)
    // Cite each value's origin, because gossip may carry only digests.
    for (const { learned } of run.index.replicaState.values())
      yield cite(
        [learned.values().next().value],
        `The partition dropped ${lostCount}, the last at ${formatTime(last.event.at)}. ` +
          `No gossip crossed after it healed at ${formatTime(healedAt)}, ` +
          `although nodes sent ${sameSideCount} within their own side after ${graceEnd}.`,
      )
  },
}
