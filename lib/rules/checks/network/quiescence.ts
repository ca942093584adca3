import { formatOccurrences, formatTime, pluralize } from '../../../common/format.ts'
import { harnessClientId } from '../../../simulator/protocol/message.ts'
import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { isStorm } from './storms.ts'

/** Fails if nodes still send each other messages more than `quietAfterMs` after the last client request. */
export function checkQuiescence(run: Run, quietAfterMs: number): Finding {
  const { end } = run.trace
  const { serverMessages, operations, lastInvokedAt } = run.index
  const lastRequest = operations.at(-1)
  if (end.kind === 'capped') {
    if (!isStorm(run)) return skip('the run was stopped early')
    const requests = operations.filter(({ client }) => client !== harnessClientId).length
    const requestCount = pluralize(requests, 'client request')
    const messageCount = pluralize(serverMessages.length, 'message')
    return fail({
      reason: 'message-storm',
      message:
        `Message storm: ${requestCount} caused ${messageCount}, so the run was stopped. ` +
        'Traffic should die down by itself.',
      at: end.at,
      actual: serverMessages.length,
      counted: { noun: 'message', messages: serverMessages },
      steps: [lastRequest && step.requested(lastRequest), describeBusiestLink(serverMessages)],
    })
  }
  const deadline = lastInvokedAt + quietAfterMs
  const late = serverMessages.filter(({ event }) => event.at > deadline)
  const [first] = late
  if (first === undefined) return holds
  return fail({
    reason: 'traffic-after-deadline',
    message:
      `Traffic should stop ${formatTime(quietAfterMs)} after the last request, ` +
      `but the nodes sent ${pluralize(late.length, 'more message')}.`,
    at: first.event.at,
    expected: 0,
    actual: late.length,
    counted: { noun: 'message', messages: late },
    steps: [lastRequest && step.requested(lastRequest), step.sent(first), describeBusiestLink(late)],
  })
}

export function describeBusiestLink(messages: SentMessage[]): Step | undefined {
  const counts = new Map<string, { last: SentMessage; count: number }>()
  // Replies are only a consequence of the requests.
  for (const last of messages.some(isForward) ? messages.filter(isForward) : messages) {
    const key = `${last.event.src} ${last.event.dest} ${last.event.body.type}`
    counts.set(key, { last, count: (counts.get(key)?.count ?? 0) + 1 })
  }
  const [busiest] = [...counts.values()].sort((a, b) => b.count - a.count)
  if (busiest === undefined || busiest.count === 1) return undefined
  const { event } = busiest.last
  return step.event(
    event,
    `${event.src} had sent "${event.body.type}" to ${event.dest} ${formatOccurrences(busiest.count)}, the most on any link.`,
  )
}
