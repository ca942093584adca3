import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { findCopies } from '../checks/copies.ts'

export const duplicateCopies: Mistake = {
  slug: 'duplicate-copies',
  title: 'Missing deduplication',
  cause:
    'A node forwards a value it has already sent. A tree has no cycles, so deduplication may seem unnecessary, but a client can broadcast the same value twice.',
  fix: "Store each new value before forwarding it. Don't forward values that are already stored.",
  *evidence(run, finding) {
    if (finding?.reason !== 'duplicate-copy') return
    const sends = findCopies(run).flatMap(({ value, sent }) => (value === finding.value ? sent.event : []))
    for (const send of sends) {
      const { src, dest, at, cause } = send
      const first = sends.find((other) => other.src === src && other.dest === dest)
      const trigger = run.trace.events[cause ?? -1]
      // Resending on a timer or an ack, or twice from one handler, is a different bug.
      if (first === undefined || first.cause === cause || trigger?.kind !== 'deliver') continue
      const isRebroadcast =
        isClient(trigger.src) && run.index.sent[trigger.message]?.event.body.message === finding.value
      if (!isRebroadcast && !sends.some(({ message }) => message === trigger.message)) continue
      yield cite(
        [first, trigger, send],
        `${src} sent ${formatValue(finding.value)} to ${dest} at ${formatTime(first.at)}, and again at ${formatTime(at)}, when it received the same value from ${trigger.src}.`,
      )
    }
  },
}
