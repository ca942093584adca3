import { formatTime, type Mistake, type Run } from '#checks'
import { disseminateWithinMs } from '../bounds.ts'
import { findCrash, findTriggerMessage, getAllChanges } from '../checks/history.ts'

export const updatesNotGossiped: Mistake = {
  slug: 'spreads-no-news',
  title: 'Membership updates are not gossiped',
  cause:
    "The node either doesn't send or doesn't apply updates about suspected and dropped peers. Every node must therefore discover a crash by pinging the crashed peer, which takes longer in a larger cluster.",
  fix: "Piggyback your membership entries on every ping and ack. Apply an incoming entry if it's newer than the stored one.",
  supersedes: ['returns-with-old-number', 'dropped-is-final'],
  isRefutedBy: hasGossipedFailure,
  evidence(run) {
    const drops = getAllChanges(run).filter(
      ({ member, state }) => member === findCrash(run)?.node && state === 'dropped',
    )
    const [first, last] = [drops[0], drops.at(-1)]
    if (!first || !last || last.at - first.at <= disseminateWithinMs || hasGossipedFailure(run))
      return undefined
    return `${first.observer} dropped ${first.member} at ${formatTime(first.at)}, but ${last.observer} took until ${formatTime(last.at)}. No message ever made a node suspect or drop another.`
  },
}

function hasGossipedFailure(run: Run): boolean {
  return getAllChanges(run).some(
    (entry) => entry.state !== 'alive' && findTriggerMessage(run, entry) !== undefined,
  )
}
