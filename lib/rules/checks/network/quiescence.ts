import { groupBy, maxBy } from '../../../common/collections.ts'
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
  // Replies are only a consequence of the requests.
  const counted = messages.some(isForward) ? messages.filter(isForward) : messages
  const byLink = groupBy(counted, ({ event }) => `${event.src} ${event.dest} ${event.body.type}`)
  const busiest = maxBy(byLink.values(), ({ length }) => length) ?? []
  const event = busiest.at(-1)?.event
  if (event === undefined || busiest.length === 1) return undefined
  return step.event(
    event,
    `${event.src} had sent "${event.body.type}" to ${event.dest} ${formatOccurrences(busiest.length)}, the most on any link.`,
  )
}
