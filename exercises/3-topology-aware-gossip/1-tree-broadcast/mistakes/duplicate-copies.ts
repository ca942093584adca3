import { checkAcyclic, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { copiesOf } from '../checks/copies.ts'

export const duplicateCopies: Mistake = {
  slug: 'duplicate-copies',
  title: 'A value crosses an edge more than once',
  cause:
    'A node sends on a value that it has sent before. In a tree nothing comes round, so it seems as if nobody had to look; but a client may broadcast a value a second time.',
  fix: 'Send a value on only when it is new to the node, and remember it at once.',
  /** The edges are a tree's, and when a message came a node sent a value to a neighbour that it had sent it to before. */
  evidence(run) {
    if (checkAcyclic(run).kind !== 'holds') return undefined
    const all = copiesOf(run, workload)
    const sent = new Map<string, { at: number; text: string }>()
    for (const { key, value, sent: message } of all) {
      const { src, dest, at, cause } = message.event
      const link = `${src} ${dest} ${key}`
      const before = sent.get(link)
      if (before === undefined) {
        sent.set(link, { at, text: `${src} sent ${formatValue(value)} to ${dest}` })
        continue
      }
      const trigger = run.trace.events[cause ?? -1]
      // Who repeats by a timer waits for an answer, and too short: another mistake.
      if (trigger?.kind !== 'deliver') continue
      const copies = all.filter(
        (copy) => copy.key === key && copy.sent.event.src === src && copy.sent.event.dest === dest,
      ).length
      return `${before.text} at ${formatTime(before.at)}, and again at ${formatTime(at)}, when a message from ${trigger.src} had come: ${pluralize(copies, 'copy', 'copies')} in all over one edge.`
    }
    return undefined
  },
}
