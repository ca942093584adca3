import { formatValue } from '../../../common/format.ts'
import { containsValue, isLateReply } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { type Gap, hasArrived, isAfter } from './link-traffic.ts'
import { hasPayload } from './request-types.ts'

/** One late reply is like a lost one, which a program has to survive. */
const minLateReplies = 2

/**
 * The steps for a gap across which one type of reply kept arriving after its request had timed out. The request is the cause,
 * because its code sets the timeout. Undefined if a reply of that type was in time, which leaves the gap unexplained.
 */
export function explainLateReplies(run: Run, gap: Gap): Step[] | undefined {
  const { from, to, since, value, deadline: until = gap.until } = gap
  // A late ack can keep a sender from moving on to the value, but it doesn't explain a copy that was ignored.
  const hasNoCopy =
    value !== undefined && !run.messages({ from, to, carrying: value, until }).some(hasArrived)
  const replies = [
    ...run.messages({ from: to, to: from }).filter((message) => hasNoCopy || hasPayload(message)),
    ...run.messages({ from, to }).filter(hasPayload),
  ].filter(({ deliveries }) => deliveries.some(({ at }) => at <= until))
  const allLate = replies.filter(isLateReply)
  const recent = allLate.filter(({ event }) => isAfter(event, since))
  const reply =
    recent.findLast(
      ({ event }) => value !== undefined && event.src === from && containsValue(event.body, value),
    ) ?? recent.at(-1)
  if (reply === undefined || allLate.length < minLateReplies) return undefined
  const { src, dest, body, id } = reply.event
  const wasInTime = replies
    .filter(hasArrived)
    .some(({ event }) => event.src === src && event.body.type === body.type && isAfter(event, since))
  const request = run
    .messages({ from: dest, to: src })
    .findLast(({ event }) => event.id < id && event.body.msg_id === body.in_reply_to)
  if (wasInTime || request === undefined) return undefined
  const text =
    `${src}'s ${formatValue(body.type)} arrived after ${dest}'s ${formatValue(request.event.body.type)} had timed out, ` +
    'so the program never saw it.'
  const late = { ...step.received(reply), text, value, restatesMessage: undefined }
  return [step.cause(step.sent(request)), step.decisive(late)]
}
