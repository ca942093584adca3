import { formatTime, type Mistake } from '#checks'
import { wrongDrop } from '../checks/accuracy.ts'
import { denialOf, says } from '../checks/history.ts'

export const deniesWithOldNumber: Mistake = {
  slug: 'denies-with-old-number',
  title: "A suspect doesn't raise its incarnation",
  cause: 'With the same number "suspect" beats "alive", so nothing that the suspect says can clear it.',
  fix: 'When you hear that you are suspected or dropped, set your incarnation to the one in that news plus 1, and spread "alive" with it.',
  supersedes: ['returns-with-old-number'],
  evidence(run) {
    const drop = wrongDrop(run)
    if (drop === undefined || run.trace.plan.nodes.some((node) => denialOf(run, node, 0))) return undefined
    const { member, observer, at } = drop
    const heard = run.index.serverMessages.find(
      ({ event, deliveries }) =>
        event.dest === member && deliveries.length > 0 && says(event.body, member, 'suspect'),
    )?.deliveries[0]
    if (heard === undefined || heard.at > at) return undefined
    return `${member} heard from ${heard.src} at ${formatTime(heard.at)} that it was suspected, and stayed at incarnation 0. ${observer} dropped it at ${formatTime(at)}.`
  },
}
