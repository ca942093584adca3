import { formatTime, type Mistake, type Run } from '#checks'
import { togetherWithinMs } from '../bounds.ts'
import { allBeliefs, crashOf, messageBehind } from '../checks/history.ts'

export const spreadsNoNews: Mistake = {
  slug: 'spreads-no-news',
  title: 'Each node has to find out for itself',
  cause:
    "Suspicions and drops aren't sent, or aren't taken in. A node notices a crash only when it happens to ping that very node, which takes longer the larger the group is.",
  fix: 'Put your entries for other nodes into every ping and answer, and apply those that arrive if they are newer than yours.',
  supersedes: ['returns-with-old-number', 'dropped-is-final'],
  isRefutedBy: hasHearsay,
  evidence(run) {
    const drops = allBeliefs(run).filter(
      ({ member, state }) => member === crashOf(run)?.node && state === 'dropped',
    )
    const [first, last] = [drops[0], drops.at(-1)]
    if (!first || !last || last.at - first.at <= togetherWithinMs || hasHearsay(run)) return undefined
    return `${first.observer} dropped ${first.member} at ${formatTime(first.at)}, and ${last.observer} not until ${formatTime(last.at)}. In the whole run no message made a node suspect or drop another.`
  },
}

function hasHearsay(run: Run): boolean {
  return allBeliefs(run).some(
    (belief) => belief.state !== 'alive' && messageBehind(run, belief) !== undefined,
  )
}
