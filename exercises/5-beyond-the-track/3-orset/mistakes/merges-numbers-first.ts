import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { containsValue } from '#trace'
import { findUpdates } from '../checks/updates.ts'

export const mergesVectorsTooEarly: Mistake = {
  slug: 'merges-numbers-first',
  title: 'Version vectors are merged too early',
  cause:
    'The vectors are merged before the elements are compared. Every incoming tag then looks already seen, and therefore removed.',
  fix: 'Compare elements using the old vector, and merge the vectors last.',
  supersedes: ['removes-by-name', 'removed-for-good'],
  evidence(run) {
    const { events } = run.trace
    const hasStoredGossip = events.some((event) => {
      const cause = event.kind === 'learn' ? events[event.cause ?? -1] : undefined
      return cause?.kind === 'deliver' && run.trace.plan.nodes.includes(cause.src)
    })
    const add = findUpdates(run).find(({ kind }) => kind === 'add')
    if (hasStoredGossip || add === undefined) return undefined
    const delivered = run.index.serverMessages.filter(
      ({ event, deliveries }) =>
        event.src === add.node && deliveries.length > 0 && containsValue(event.body, add.value),
    )
    const [first] = delivered
    if (first === undefined) return undefined
    return `${add.node} added ${formatValue(add.value)} at ${formatTime(add.at)} and delivered it in ${pluralize(delivered.length, 'message')}, first to ${first.event.dest}. No node ever stored an element from gossip.`
  },
}
