import { encodesValues } from '../../../../lib/check/values/encoded-values.ts'
import { all, show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { isClient } from '../../../../lib/protocol/message.ts'
import { workload } from '../bounds.ts'
import { hiddenNames } from '../checks/hidden-elements.ts'
import { bringerOf, returnsIn } from '../checks/removals.ts'

export const plainDelete: Mistake = {
  slug: 'plain-delete',
  title: 'A removed element is simply deleted',
  cause:
    'remove takes the element out of the one set there is, and nothing remembers that. Other replicas still hold it, and the next gossip brings it back: to a set without it, it looks like news.',
  fix: 'Keep two sets that only grow: what was ever added, and what was ever removed. Gossip both. An element is there when it is in the first and not in the second.',
  instead: ['add-wins', 'readd-after-remove', 'drops-early-tombstones', 'no-timer'],
  /** A removed element came back by gossip, and nobody ever names an element that is gone. */
  evidence(run) {
    if (encodesValues(run)) return undefined
    const first = returnsIn(run, workload).find((one) => {
      const bringer = bringerOf(run, one)
      return (
        bringer !== undefined && !isClient(bringer.src) && typeof one.value === 'number' && one.value >= 1000
      )
    })
    if (first === undefined || hiddenNames(run, workload).length > 0) return undefined
    const { node, value, gone, back } = first
    const sent = run.facts.serverMessages.filter(
      ({ event }) => event.src === node && event.at >= gone.at && event.at <= back.at,
    )
    const silent =
      sent.length === 0
        ? `${node} sent nothing meanwhile`
        : `in ${all(sent.length, 'message')} that ${node} sent meanwhile it was not named`
    return `${show(value)} was gone from ${node} at ${time(gone.at)}, and ${bringerOf(run, first)?.src} brought it back at ${time(back.at)}; ${silent}. In the whole run no node told another that an element had been removed.`
  },
}
