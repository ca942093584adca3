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

/** Idle traffic is measured for `quietForMs`, starting this long after the last broadcast or restart. */
export const quietAfterMs = 10_000
export const quietForMs = 5000

export function getIdleWindow({ trace, index }: Run): [from: number, to: number] {
  const writes = index.operations.filter(({ request }) => request.type === 'broadcast')
  const restarts = trace.events.filter((event) => event.kind === 'start' && event.isRestart)
  const lastAt = Math.max(0, ...writes.map(({ invokedAt }) => invokedAt), ...restarts.map(({ at }) => at))
  return [lastAt + quietAfterMs, lastAt + quietAfterMs + quietForMs]
}

/** `rate` is in messages per node per second during [from, to), replies included. */
export function measureTraffic({ index }: Run, from: number, to: number) {
  const messages = index.serverMessages.filter(({ event }) => event.at >= from && event.at < to)
  const { size: nodes } = index.liveNodes
  return { messages, nodes, rate: messages.length / nodes / ((to - from) / 1000) }
}

export function checkIdleTraffic(run: Run, from: number, to: number, rateLimit: number): Finding {
  const { messages, nodes, rate } = measureTraffic(run, from, to)
  if (rate < rateLimit || run.trace.end.at < from) return holds
  return fail({
    reason: 'idle-traffic',
    message: `From ${formatTime(from)} to ${formatTime(to)}, long after the last new value, ${pluralize(nodes, 'node')} sent ${pluralize(messages.length, 'message')}. That's ${formatNumber(rate)}/s per node, and it should be below ${formatNumber(rateLimit)}/s.`,
    at: from,
    expected: rateLimit,
    actual: rate,
    steps: [messages[0] && step.sent(messages[0]), describeBusiestLink(messages)],
  })
}
