import { formatTime, formatValue, type Mistake } from '#checks'
import { workload } from '../bounds.ts'
import { wronglyRemoved } from '../checks/wrong-removals.ts'

export const removesTwice: Mistake = {
  slug: 'removes-twice',
  title: 'What is gone already can be removed again',
  cause:
    'Before a removal the node asks whether it has ever heard of the element, and not whether it is there: what was removed is still known.',
  fix: 'An element is there when it is among the added and not among the removed. Let one function say so, and use it in read and in remove.',
  /** What was there once can be removed again and again, and what was never there is refused. */
  evidence(run) {
    const { wrong, wasThere } = wronglyRemoved(run, workload)
    const first = wrong.find(wasThere)
    if (first === undefined || !wrong.every(wasThere)) return undefined
    const { operation, value, arrival } = first
    return `At ${formatTime(arrival.at)} ${operation.node} did not show ${formatValue(value)} any more, and was asked to remove it; it answered "${operation.reply?.body.type}". What had never been there it refused to remove.`
  },
}
