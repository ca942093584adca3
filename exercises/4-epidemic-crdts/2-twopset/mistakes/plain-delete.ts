import { formatAllOf, formatTime, formatValue, type Mistake, usesCustomEncoding } from '#checks'
import { isClient } from '#trace'
import { workload } from '../bounds.ts'
import { hiddenNames } from '../checks/hidden-elements.ts'
import { findResurrectingMessage, findResurrections } from '../checks/removals.ts'

export const plainDelete: Mistake = {
  slug: 'plain-delete',
  title: 'A removed element is simply deleted',
  cause:
    'remove takes the element out of the one set there is, and nothing remembers that. Other replicas still hold it, and the next gossip brings it back: to a set without it, it looks like news.',
  fix: 'Keep two sets that only grow: what was ever added, and what was ever removed. Gossip both. An element is there when it is in the first and not in the second.',
  supersedes: ['add-wins', 'readd-after-remove', 'drops-early-tombstones', 'no-timer'],
  /** A removed element came back by gossip, and nobody ever names an element that is gone. */
  evidence(run) {
    if (usesCustomEncoding(run)) return undefined
    const first = findResurrections(run, workload).find((one) => {
      const bringer = findResurrectingMessage(run, one)
      return (
        bringer !== undefined && !isClient(bringer.src) && typeof one.value === 'number' && one.value >= 1000
      )
    })
    if (first === undefined || hiddenNames(run, workload).length > 0) return undefined
    const { node, value, removalEvent, reappearance } = first
    const sent = run.index.serverMessages.filter(
      ({ event }) => event.src === node && event.at >= removalEvent.at && event.at <= reappearance.at,
    )
    const silent =
      sent.length === 0
        ? `${node} sent nothing meanwhile`
        : `in ${formatAllOf(sent.length, 'message')} that ${node} sent meanwhile it was not named`
    return `${formatValue(value)} was gone from ${node} at ${formatTime(removalEvent.at)}, and ${findResurrectingMessage(run, first)?.src} brought it back at ${formatTime(reappearance.at)}; ${silent}. In the whole run no node told another that an element had been removed.`
  },
}
