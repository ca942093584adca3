import { cite, formatTime, formatType, type Mistake } from '#checks'
import { findBlockedSends } from '../checks/blocked-messages.ts'

export const blocksIncomingOnly: Mistake = {
  slug: 'blocks-incoming-only',
  title: 'A send bypasses the blocklist',
  cause:
    "At least one place that sends to peers doesn't check the current blocklist. node.filter only affects incoming messages.",
  fix: 'Route every send, including retries, through one function that checks the blocklist just before sending.',
  *evidence(run, finding) {
    const [leak] = findBlockedSends(run)
    if (finding?.reason !== 'sent-to-blocked-peer' || leak === undefined) return
    const { src, dest, at, body } = leak.sent.event
    const { operation } = leak.command
    yield cite(
      [operation, leak.sent],
      `${src} was told to block ${dest} at ${formatTime(operation.invokedAt)}, but sent it ${formatType(body.type)} at ${formatTime(at)}.`,
    )
  },
}
