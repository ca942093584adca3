import { formatTime, type Mistake } from '#checks'
import { findFalseDrop } from '../checks/accuracy.ts'
import { findRefutation, mentionsPair } from '../checks/history.ts'

export const refutesWithOldIncarnation: Mistake = {
  slug: 'denies-with-old-number',
  title: "A suspect doesn't raise its incarnation",
  cause:
    'The node refutes a suspicion without increasing its incarnation number. Peers ignore the refutation because "suspect" overrides "alive" at the same incarnation.',
  fix: 'When a node learns that it is suspected or dropped at incarnation i, have it gossip "alive" with incarnation i + 1.',
  supersedes: ['returns-with-old-number'],
  evidence(run) {
    const drop = findFalseDrop(run)
    if (drop === undefined || run.trace.plan.nodes.some((node) => findRefutation(run, node, 0)))
      return undefined
    const { member, observer, at } = drop
    const delivery = run.index.serverMessages.find(
      ({ event, deliveries }) =>
        event.dest === member && deliveries.length > 0 && mentionsPair(event.body, member, 'suspect'),
    )?.deliveries[0]
    if (delivery === undefined || delivery.at > at) return undefined
    return `${member} learned from ${delivery.src} at ${formatTime(delivery.at)} that it was suspected, but stayed at incarnation 0. ${observer} dropped it at ${formatTime(at)}.`
  },
}
