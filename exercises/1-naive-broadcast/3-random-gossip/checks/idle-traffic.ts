import {
  describeBusiestLink,
  type Finding,
  fail,
  formatNumber,
  formatTime,
  holds,
  pluralize,
  type Run,
  step,
} from '#checks'

/** Requires fewer than `rateLimit` messages per node per second in [from, to), replies included. */
export function checkIdleTraffic(
  { trace, index }: Run,
  from: number,
  to: number,
  rateLimit: number,
): Finding {
  const messages = index.serverMessages.filter(({ event }) => event.at >= from && event.at < to)
  const { size: nodes } = index.liveNodes
  const rate = messages.length / nodes / ((to - from) / 1000)
  if (rate < rateLimit || trace.end.at < from) return holds
  return fail({
    reason: 'idle-traffic',
    message: `From ${formatTime(from)} to ${formatTime(to)}, long after the last new value, ${pluralize(nodes, 'node')} sent ${pluralize(messages.length, 'message')}. That's ${formatNumber(rate)}/s per node, and it should be below ${formatNumber(rateLimit)}/s.`,
    at: from,
    expected: rateLimit,
    actual: rate,
    steps: [messages[0] && step.sent(messages[0]), describeBusiestLink(messages)],
  })
}
