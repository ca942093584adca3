import { formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { isBrought, wronglyRemoved } from '../checks/wrong-removals.ts'

export const removesAnything: Mistake = {
  slug: 'removes-anything',
  title: 'Removing what is not there is said to work',
  cause: 'remove answers "remove_ok" whether or not the element is there.',
  fix: 'Ask what read would show: if the element is not in it, throw node.error(20, "not in the set").',
  supersedes: ['removes-twice'],
  /** What nobody had ever brought anywhere is removed as well, and leaves nothing behind. */
  evidence(run) {
    const { wrong, wasThere } = wronglyRemoved(run, workload)
    // What was brought elsewhere may be there, and only not be shown.
    const first = wrong.find((removed) => !wasThere(removed) && !isBrought(run, workload, removed))
    if (first === undefined) return undefined
    const { operation, value, arrival } = first
    return `At ${formatTime(arrival.at)} ${operation.node} had never shown ${formatValue(value)}, and was asked to remove it; it answered "${operation.reply?.body.type}".`
  },
}
