import { cite, formatList, formatTime, formatValue, type Mistake } from '#checks'
import { isClient, valueKey } from '#trace'
import { findDirectSends, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'

export const resendsForever: Mistake = {
  slug: 'resends-forever',
  title: 'The fallback repeats forever',
  cause:
    'The value stays pending after the fallback, so every timeout check finds it expired and sends it again.',
  fix: 'When a (value, neighbor) pair times out, remove it from the pending set. Then send the value directly, without waiting for acks.',
  *evidence(run, finding) {
    if (finding?.value === undefined || !costFailures.includes(finding.reason)) return
    // Periodic anti-entropy also repeats values, but in batches.
    const { direct, waits } = getTreeTraffic(run)
    if (direct.some(({ values, sent }) => values.length > 1 && !sent.isReply)) return
    for (const node of run.trace.plan.nodes) {
      if (
        !waits.some(
          (wait) => wait.node === node && wait.value === finding.value && isTimedOut(wait, finding.at),
        )
      )
        continue
      const sends = findDirectSends(direct, node, valueKey(finding.value))
      for (const dest of new Set(sends.map((send) => send.dest))) {
        const repeats = sends.filter((send) => send.dest === dest)
        const times = [...new Set(repeats.map(({ at }) => at))]
        // A forwarding loop also repeats sends, but in response to messages from other nodes.
        const triggers = repeats.map(({ cause }) => run.trace.events[cause ?? -1])
        if (
          times.length <= maxAttempts ||
          triggers.some((event) => event?.kind === 'deliver' && !isClient(event.src))
        )
          continue
        yield cite(
          repeats,
          `${node} sent ${formatValue(finding.value)} directly to ${dest} at ${formatList(times.map(formatTime), 6)}.`,
        )
      }
    }
  },
}

const costFailures = ['fallback-over-budget', 'resent-to-crashed-node', 'resent-known-value']

/** Up to this many sends could be a bounded retry. */
const maxAttempts = 4
