import { time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { wrongDrop } from '../checks/accuracy.ts'
import { denialOf, says } from '../checks/history.ts'

export const deniesWithOldNumber: Mistake = {
  slug: 'denies-with-old-number',
  title: "A suspect doesn't raise its incarnation",
  cause: 'With the same number "suspect" beats "alive", so nothing that the suspect says can clear it.',
  fix: 'When you hear that you are suspected or dropped, set your incarnation to the one in that news plus 1, and spread "alive" with it.',
  instead: ['returns-with-old-number'],
  evidence(run) {
    const drop = wrongDrop(run)
    if (drop === undefined || run.trace.plan.nodes.some((node) => denialOf(run, node, 0))) return undefined
    const { member, holder, at } = drop
    const heard = run.facts.serverMessages.find(
      ({ event, deliveries }) =>
        event.dest === member && deliveries.length > 0 && says(event.body, member, 'suspect'),
    )?.deliveries[0]
    if (heard === undefined || heard.at > at) return undefined
    return `${member} heard from ${heard.src} at ${time(heard.at)} that it was suspected, and stayed at incarnation 0. ${holder} dropped it at ${time(at)}.`
  },
}
