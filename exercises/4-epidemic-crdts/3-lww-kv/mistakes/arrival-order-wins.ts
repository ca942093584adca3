import { formatTime, formatValue, type Mistake } from '#checks'
import { entryText } from '../checks/entry-order.ts'
import { decisionsIn } from '../checks/merge-decisions.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'What comes last wins',
  cause:
    'An entry that comes is stored without a look at what is held, or with the time of its arrival for a ts. Replicas hear of the same entries in different orders, and each ends with the one that it heard of last.',
  fix: 'Compare before you store, for only an entry that wins may take the place of the held one: the greater ts wins; of equal ts the greater node id.',
  supersedes: ['stale-overwrites', 'tie-takes-remote', 'updated-counts-all', 'ignores-seen'],
  /** Every entry that a client brought took the place of what was held, the older ones too. */
  evidence(run) {
    const decisions = decisionsIn(run)
    const [older, ...others] = decisions.filter(({ held, incoming }) => incoming.ts < held.ts)
    if (older === undefined || others.length < leastOthers) return undefined
    if (decisions.some(({ isTaken }) => !isTaken)) return undefined
    const { node, at, key, held, incoming } = older
    return `At ${formatTime(at)} ${node} held ${formatValue(key)} as ${entryText(held)} and was given ${entryText(incoming)}, which is older, and took it. So it went with whatever came.`
  },
}

/** One or two may have been taken for another reason. */
const leastOthers = 4
