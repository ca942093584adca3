import { formatTime, type Run } from '#checks'
import { canonicalJson, type Json } from '#trace'
import { compareEntries, entryText } from './entry-order.ts'
import { type Decision, decisionsIn } from './merge-decisions.ts'

// Entries of two nodes with equal ts, given to some node in this order and to some node in that: what was kept each time
// tells how ties are broken. One order alone tells nothing: any answer to it may be right by chance.

/** The two decisions about the same two entries: here the one that should win came second, and there first. */
export type Tie = { rightLast: Decision; rightFirst: Decision }

function tiesIn(run: Run): Tie[] {
  // With several entries in one request, something may have kept the node from looking at this one.
  const ties = decisionsIn(run).filter(({ held, incoming, isAlone }) => isAlone && held.ts === incoming.ts)
  const first = new Map<string, Decision>()
  for (const tie of ties) if (compareEntries(tie.held, tie.incoming) > 0) first.set(pairOf(tie), tie)
  return ties.flatMap((rightLast) => {
    const rightFirst = first.get(pairOf(rightLast))
    const isRightLast = compareEntries(rightLast.incoming, rightLast.held) > 0
    return isRightLast && rightFirst !== undefined ? [{ rightLast, rightFirst }] : []
  })
}

/** The first tie, if all of them went this way. */
export function firstOfAll(run: Run, went: (tie: Tie) => boolean): Tie | undefined {
  const ties = tiesIn(run)
  return ties.every(went) ? ties[0] : undefined
}

/** The same two, whichever came first. */
function pairOf({ key, held, incoming }: Decision): string {
  return JSON.stringify([key, ...[held, incoming].map((entry) => canonicalJson(entry as Json)).sort()])
}

export function bothWays({ rightLast, rightFirst }: Tie, what: 'stayed' | 'gave way'): string {
  const told = ({ node, at, held, incoming }: Decision) =>
    `at ${formatTime(at)} ${node} held ${entryText(held)} and was given ${entryText(incoming)}`
  const [one, other] = [told(rightLast), told(rightFirst)]
  return `${one[0]?.toUpperCase()}${one.slice(1)}; ${other}. Both times what was held ${what}.`
}
