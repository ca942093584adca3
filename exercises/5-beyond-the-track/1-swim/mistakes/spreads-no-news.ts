import { formatTime, type Mistake, type Run } from '#checks'
import { disseminateWithinMs } from '../bounds.ts'
import { findCrash, findTriggerMessage, getAllChanges } from '../checks/history.ts'

export const updatesNotGossiped: Mistake = {
  slug: 'spreads-no-news',
  title: 'Membership updates are not gossiped',
  cause:
    "Updates about suspected and dropped nodes are never sent or never applied. Each node detects a crash only by pinging the crashed node, which takes longer in a larger cluster.",
  fix: 'Piggyback your entries on every ping and ack, and apply incoming entries that are newer than yours.',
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
