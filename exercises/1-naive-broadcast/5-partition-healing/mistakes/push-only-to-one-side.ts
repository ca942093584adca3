import {
  findPartitions,
  formatTime,
  formatValue,
  getWritesByValue,
  isAcknowledged,
  lastHealTime,
  type Mistake,
  type PartitionInterval,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward } from '#trace'
import { groupValueSends, type ValueSends } from '../checks/value-sends.ts'

export const pushOnlyToOneSide: Mistake = {
  slug: 'push-only-to-one-side',
  title: 'Repair runs in only one direction',
  cause:
    'After a partition heals, nodes resend missed values in just one direction on each link. Both sides accepted writes, so one side never catches up.',
  fix: 'Have every node send each neighbor the values that the neighbor lacks. Alternatively, reply with those values when the neighbor sends its state.',
  supersedes: ['gives-up-retrying', 'fire-and-forget'],
  /**
   * After the heal, one node resent values to a neighbor that had values for it but sent none back. If any link has
   * resends in both directions, the protocol is symmetric and the bug is something else, such as a retry limit.
   */
  evidence(run) {
    const partitions = findPartitions(run)
    const healedAt = lastHealTime(partitions)
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const links = groupByLink(groupValueSends(run, workload), partitions)
    const hasResends = (link: string) => links.get(link)?.some(({ messages }) => messages.length > 1) === true
    if ([...links.keys()].some((link) => hasResends(link) && hasResends(reverseLink(link)))) return undefined
    const isSentAfterHeal = ({ messages }: ValueSends) => messages.some(({ event }) => event.at >= healedAt)
    for (const [link, outgoing] of links) {
      const incoming = links.get(reverseLink(link)) ?? []
      // If the reverse link never carried a value, the problem isn't specific to repair.
      if (incoming.length === 0 || incoming.some(isSentAfterHeal)) continue
      const push = outgoing.find(
        ({ messages }) =>
          messages.filter(isForward).length > 1 && findRepairTime(messages, healedAt) !== undefined,
      )
      const at = findRepairTime(push?.messages ?? [], healedAt)
      if (push === undefined || at === undefined) continue
      const { src, dest, value } = push
      for (const [key, { value: missingValue, holders, learned }] of run.index.replicaState) {
        if (!holders.has(dest) || holders.has(src) || (learned.get(dest)?.at ?? at) >= healedAt) continue
        if (!getWritesByValue(run, workload).get(key)?.some(isAcknowledged)) continue
        return `After the partition healed at ${formatTime(healedAt)}, ${src} resent ${formatValue(value)} to ${dest} at ${formatTime(at)}. ${dest} had ${formatValue(missingValue)}, which ${src} lacked, but never resent any value to ${src}.`
      }
    }
    return undefined
  },
}

/** Keeps only the links that were partitioned in both directions. */
function groupByLink(groups: ValueSends[], partitions: PartitionInterval[]): Map<string, ValueSends[]> {
  const links = new Map<string, ValueSends[]>()
  for (const group of groups) {
    const link = `${group.src}>${group.dest}`
    if (!partitions.some((partition) => partition.links.has(link) && partition.links.has(reverseLink(link))))
      continue
    links.set(link, [...(links.get(link) ?? []), group])
  }
  return links
}

function reverseLink(link: string): string {
  return link.split('>').reverse().join('>')
}

/** The send time of the first message that got through after the heal. */
function findRepairTime(messages: ValueSends['messages'], healedAt: number): number | undefined {
  return messages.find(({ event, deliveries }) => event.at >= healedAt && deliveries.length > 0)?.event.at
}
