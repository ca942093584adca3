import { checkAcyclic, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findCopies } from '../checks/copies.ts'

export const duplicateCopies: Mistake = {
  slug: 'duplicate-copies',
  title: 'Missing deduplication',
  cause:
    'A node forwards a value it has already sent. A tree has no cycles, so deduplication may seem unnecessary, but a client can broadcast the same value twice.',
  fix: "Store each new value before forwarding it. Don't forward values that are already stored.",
  evidence(run) {
    if (checkAcyclic(run).kind !== 'holds') return undefined
    const copies = findCopies(run)
    const firstSentAt = new Map<string, number>()
    for (const { key, value, sent } of copies) {
      const { src, dest, at, cause } = sent.event
      const link = `${src} ${dest} ${key}`
      const firstAt = firstSentAt.get(link)
      if (firstAt === undefined) {
        firstSentAt.set(link, at)
        continue
      }
      const trigger = run.trace.events[cause ?? -1]
      // A resend triggered by a timer is a different bug: a retry timeout that is too short.
      if (trigger?.kind !== 'deliver') continue
      const count = copies.filter(
        (copy) => copy.key === key && copy.sent.event.src === src && copy.sent.event.dest === dest,
      ).length
      return `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(firstAt)}, and again at ${formatTime(at)} after a message from ${trigger.src}. That edge carried ${pluralize(count, 'copy', 'copies')} in total.`
    }
    return undefined
  },
}
