import { formatValue } from '../../../common/format.ts'
import { containsValue, isLateReply } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { type Gap, hasArrived, hasPayload, isAfter } from './link-traffic.ts'

/** One late reply is like a lost one, which a program has to survive. */
const minLateReplies = 2

/**
 * The steps for a gap across which one type of reply kept arriving after its request had timed out. The request is the cause,
 * because its code sets the timeout. Undefined if a reply of that type was in time, which leaves the gap unexplained.
 */
export function explainLateReplies(run: Run, gap: Gap): Step[] | undefined {
  const { from, to, since, value, deadline: until = gap.until } = gap
  const replies = [...run.messages({ from: to, to: from }), ...run.messages({ from, to })].filter(
    (message) => hasPayload(message) && message.deliveries.some(({ at }) => at <= until),
  )
  const allLate = replies.filter(isLateReply)
  const late = allLate.filter(({ event }) => isAfter(event, since))
  const reply =
    late.findLast(
      ({ event }) => value !== undefined && event.src === from && containsValue(event.body, value),
    ) ?? late.at(-1)
  if (reply === undefined || allLate.length < minLateReplies) return undefined
  const { src, dest, body, id } = reply.event
  const wasInTime = replies
    .filter(hasArrived)
    .some(({ event }) => event.src === src && event.body.type === body.type && isAfter(event, since))
  const request = run
    .messages({ from: dest, to: src })
    .findLast(({ event }) => event.id < id && event.body.msg_id === body.in_reply_to)
  if (wasInTime || request === undefined) return undefined
  const text = `${dest}'s ${formatValue(request.event.body.type)} had timed out, so its program never saw this reply.`
  return [step.cause(step.sent(request)), step.decisive(step.event(reply.event, text, value))]
}
