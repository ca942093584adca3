import { formatOccurrences, formatTime, formatType, formatValue, type Mistake } from '#checks'
import { isClient, type Json } from '#trace'
import { entryText } from '../checks/entry-order.ts'
import { decisionsIn } from '../checks/merge-decisions.ts'
import { Showing, stepsBack } from '../checks/shown-entries.ts'

export const staleOverwrites: Mistake = {
  slug: 'stale-overwrites',
  title: 'A peer puts an older entry over a newer one',
  cause:
    'kv_merge compares, and the handler of what replicas send each other does not: a peer that is behind overwrites what is newer here.',
  fix: 'Let everything that comes in pass one function, which compares and then stores: writes, kv_merge, and your own messages.',
  /**
   * Another node's messages put an older entry in the place of a newer one, the same one several times, and no client's
   * request did. Where entries are compared, if in a wrong way, what gave way once does not come back to do so again.
   */
  evidence(run) {
    const showing = new Showing(run)
    const times = new Map<string, number>()
    const byPeer = stepsBack(run, showing).flatMap(({ node, from, to }) => {
      const cause = run.trace.events[to.from.cause ?? -1]
      const isOlder = to.brought.entry.ts < from.brought.entry.ts
      if (!isOlder || cause?.kind !== 'deliver' || isClient(cause.src)) return []
      const step = JSON.stringify([node, from.brought.entry as Json, to.brought.entry as Json])
      times.set(step, (times.get(step) ?? 0) + 1)
      return [{ node, from, to, cause, step }]
    })
    const first = byPeer.find(({ step }) => (times.get(step) ?? 0) > 1)
    if (first === undefined || showing.entries.misdated.length > 0) return undefined
    if (decisionsIn(run).some(({ held, incoming, isTaken }) => incoming.ts < held.ts && isTaken))
      return undefined
    const { node, from, to, cause, step } = first
    const type = run.index.sent[cause.message]?.event.body.type
    return `At ${formatTime(cause.at)} ${node} held ${formatValue(from.brought.key)} as ${entryText(from.brought.entry)}, and ${formatType(type)} from ${cause.src} put ${entryText(to.brought.entry)} in its place, which is older. The very same happened there ${formatOccurrences(times.get(step) ?? 0)}.`
  },
}
