import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { heardFromBlocked } from '../checks/blocked-messages.ts'

export const keptForLater: Mistake = {
  slug: 'kept-for-later',
  title: 'What was refused is taken in later',
  cause:
    'What blocked peers send is put aside and handled after the heal. In a partition it would have been gone.',
  fix: 'Throw it away. What was missed comes back because the nodes compare what they know once they can.',
  /** A node that keeps what blocked peers send, and takes it in once it is told to block them no longer. */
  evidence(run) {
    for (const { sent, delivery, learn } of heardFromBlocked(run)) {
      const cause = run.trace.events[learn.cause ?? -1]
      if (cause?.kind !== 'deliver' || !isClient(cause.src)) continue
      const { body } = run.index.sent[cause.message]?.event ?? {}
      if (body?.type !== 'heal' && body?.type !== 'partition') continue
      return `At ${formatTime(delivery.at)} ${formatType(sent.event.body.type)} with ${formatValue(learn.value)} came to ${delivery.dest} from ${delivery.src}, which it blocked. At ${formatTime(learn.at)}, as the "${body.type}" came and before anybody else told it, ${delivery.dest} knew ${formatValue(learn.value)}.`
    }
    return undefined
  },
}
