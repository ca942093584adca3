import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { containsValue } from '#trace'
import { findUpdates } from '../checks/updates.ts'

export const mergesVectorsTooEarly: Mistake = {
  slug: 'merges-numbers-first',
  title: 'Version vectors are merged too early',
  cause:
    'The node merges the version vectors before it compares elements. It then mistakes each new tag for one that it has already seen and removed.',
  fix: 'Use the pre-merge version vector to decide which elements to keep. Then merge the vectors.',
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
