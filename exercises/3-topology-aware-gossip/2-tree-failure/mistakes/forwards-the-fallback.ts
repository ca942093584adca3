import { cite, formatList, formatTime, formatValue, type Mistake, pluralize, runEndTime } from '#checks'
import { findDirectSends, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findOutages } from '../checks/outages.ts'

export const forwardsDirectMessages: Mistake = {
  slug: 'forwards-the-fallback',
  title: 'Direct messages are forwarded along the tree',
  cause:
    "The node treats direct messages as tree messages and forwards them. When the dead neighbor doesn't ack, the node starts a redundant fallback.",
  fix: 'Use a separate type for direct messages. The recipient should store the value without forwarding it, because the rest of the subtree also gets it directly.',
  *evidence(run, finding) {
    if (finding?.reason !== 'fallback-over-budget') return
    const { waits, direct } = getTreeTraffic(run)
    const crashes = findOutages(run).filter(({ kind }) => kind === 'down')
    for (const wait of waits) {
      const cause = run.trace.events[wait.send.cause ?? -1]
      if (cause?.kind !== 'deliver' || !isTimedOut(wait, runEndTime(run))) continue
      const firstFallback = direct.find(
        ({ sent, keys }) => sent.event.message === cause.message && keys.includes(wait.key),
      )
      const isDown = crashes.some(
        ({ node, from, to }) => node === wait.neighbor && from <= wait.send.at && to > wait.send.at,
      )
      if (firstFallback === undefined || !isDown) continue
      const secondFallback = findDirectSends(direct, wait.node, wait.key).filter(
        ({ at }) => at >= wait.timeoutAt,
      )
      if (secondFallback.length === 0) continue
      yield cite(
        [firstFallback.sent, wait.send, ...secondFallback],
        `${firstFallback.sent.event.src} sent ${formatValue(wait.value)} directly to ${wait.node}. At ${formatTime(wait.send.at)}, ${wait.node} forwarded it to ${wait.neighbor}, which was down. It then timed out and sent ${pluralize(secondFallback.length, 'more message')}, to ${formatList(secondFallback.map(({ dest }) => dest))}.`,
      )
    }
    return
  },
}
