import { earliest, fail, format, groupBy, pairwise, type Run, step, subjects } from '#checks'
import { describeBusiestLink, isCatchingUp } from '#gossip'
import type { SentMessage } from '#trace'

/** The convergence deadline, measured from the last broadcast or restart. */
export const convergenceMs = 5000

/** The limit on each node's forwards in any sliding window. Replies don't count. */
export const forwardRateLimit = { maxForwards: 18, windowMs: 1000 }

/** Messages per node per second, replies included, for `forMs` from `afterMs` after the last broadcast or restart. */
export const idleTraffic = { limit: 1, afterMs: 10_000, forMs: 5000 }

export const limitsForwardRate = (run: Run) => earliest(findForwardBursts(run))

/** Each node's first window with too many forwards. */
function* findForwardBursts(run: Run) {
  const { maxForwards, windowMs } = forwardRateLimit
  for (const { node, forwards } of listIncarnations(run)) {
    const limited = forwards.filter((sent) => !isCatchingUp(run, sent))
    for (const [index, first] of limited.entries()) {
      const overLimit = limited[index + maxForwards]?.event
      if (!overLimit || overLimit.at - first.event.at >= windowMs) continue
      const burst = forwards
        .slice(forwards.indexOf(first))
        .filter(({ event }) => event.at < first.event.at + windowMs)
      const messageCount = format.count(burst.length, 'message')
      yield fail({
        reason: 'forward-rate-exceeded',
        message:
          `${node} sent ${messageCount} besides replies within ${format.time(windowMs)}, ` +
          `but the limit is ${maxForwards}.`,
        expected: maxForwards,
        actual: burst.length,
        counted: { noun: 'message', messages: burst },
        steps: [
          step.sent(first),
          step.note(overLimit.at, `${node} sent ${describeBurst(run, burst)}.`, { node }),
        ],
      })
      break
    }
  }
}

/** A restarted node can't know what it sent before it crashed, so each incarnation has its own budget. */
function listIncarnations(run: Run) {
  const crashes = groupBy(run.events('crash'), ({ node }) => node)
  return run.nodes.flatMap((node) => {
    const byNextCrash = groupBy(run.forwards({ from: node }), ({ event }) =>
      crashes.get(node)?.find(({ id }) => id > event.id),
    )
    return [...byNextCrash.values()].map((forwards) => ({ node, forwards }))
  })
}

/** Shows where the excess comes from: "15 from timers, 6 from message handlers, in 7 rounds 20 ms to 200 ms apart". */
function describeBurst(run: Run, burst: SentMessage[]): string {
  const getOrigin = (sent: SentMessage) => {
    if (run.triggerOf(sent).kind !== 'timer') return 'from message handlers'
    return run.trace.events[sent.event.cause ?? -1]?.kind === 'timer' ? 'from timers' : 'at startup'
  }
  const origins = [...groupBy(burst, getOrigin)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([origin, sends]) => `${sends.length} ${origin}`)
    .join(', ')
  const rounds = [...groupBy(burst, ({ event }) => event.cause).values()]
  if (rounds.length === 1) return `${origins}, in one round`
  const gaps = pairwise(rounds).map(([[a], [b]]) => b.event.at - a.event.at)
  const min = format.time(Math.min(...gaps))
  const max = format.time(Math.max(...gaps))
  return `${origins}, in ${rounds.length} rounds ${min === max ? min : `${min} to ${max}`} apart`
}

export const idlePeriod = subjects.define(
  'the run ended before the cluster was idle',
  (run) => measureIdleTraffic(run).from < run.endsAt,
)

export function* limitsIdleTraffic(run: Run) {
  const { from, to, messages, rate } = measureIdleTraffic(run)
  if (rate < idleTraffic.limit) return
  const nodeCount = format.count(run.nodes.length, 'node')
  const messageCount = format.count(messages.length, 'message')
  yield fail({
    reason: 'idle-traffic',
    message:
      `From ${format.time(from)} to ${format.time(to)}, ` +
      `${nodeCount} sent ${messageCount}. ` +
      `That's ${format.number(rate)}/s per node, and it should be below ${idleTraffic.limit}/s.`,
    at: from,
    expected: idleTraffic.limit,
    actual: rate,
    counted: { noun: 'message', messages: messages },
    steps: [messages[0] && step.sent(messages[0]), describeBusiestLink(messages)],
  })
}

function measureIdleTraffic(run: Run) {
  const lastWriteAt = run.requests('broadcast').at(-1)?.invokedAt ?? 0
  const lastRestartAt = run.events('start').findLast(({ isRestart }) => isRestart)?.at ?? 0
  const from = Math.max(lastWriteAt, lastRestartAt) + idleTraffic.afterMs
  const to = from + idleTraffic.forMs
  const messages = run.messages({ since: from, before: to })
  return { from, to, messages, rate: messages.length / run.nodes.length / (idleTraffic.forMs / 1000) }
}
