import {
  couldReply,
  type Finding,
  type FirstArrival,
  type FirstArrivals,
  fail,
  findFirstArrivals,
  formatType,
  formatValue,
  getPropagationPath,
  holds,
  type Run,
  type Step,
  step,
} from '#checks'
import { type Operation, type Value, valueKey, withoutIds } from '#trace'

/** Maelstrom's key-does-not-exist error. */
const notFoundCode = 20

/** `delivery_info` must describe a value's first arrival, or return error 20 for an unknown value. */
export function checkDeliveryInfo(run: Run): Finding {
  const arrivals = findFirstArrivals(run)
  for (const { operation, requestEventId, replyEventId, at } of findDeliveryQueries(run)) {
    const { node, request, reply } = operation
    const key = valueKey(request.value ?? null)
    const learned = run.index.replicaState.get(key)?.learned.get(node)
    const value = request.value as Value
    const label = formatValue(value)
    const replyStep = step.cause(step.replied(operation, value))
    const { body } = reply
    const isError = body.type === 'error'
    const knownAtReply = learned !== undefined && learned.id < replyEventId
    const knownAtRequest = learned !== undefined && learned.id < requestEventId
    if (isError && body.code === notFoundCode && !knownAtRequest) continue
    if (!knownAtReply) {
      const message = `${node} didn't have ${label}, so "delivery_info" should have returned error ${notFoundCode}.`
      return fail({ reason: 'info-for-unknown-value', message, at, value, steps: [replyStep] })
    }
    const arrival = arrivals.get(`${node} ${key}`)
    if (arrival === undefined) {
      const message = `${node} stored ${label} without receiving it unencoded, so its "delivery_info" can't be verified.`
      return fail({
        reason: 'encoded-value',
        message,
        at,
        value,
        steps: [step.stateChanged(learned), replyStep],
      })
    }
    if (isError) {
      const message = `${node} had ${label}, but "delivery_info" returned error ${formatValue(body.code)}.`
      return fail({
        reason: 'error-for-known-value',
        message,
        at,
        value,
        steps: [step.stateChanged(learned), replyStep],
      })
    }
    const { via, hops } = arrival
    const expected = { type: 'delivery_info_ok', value: request.value, delivered_via: via, hops }
    const fields = Object.keys(expected) as (keyof typeof expected)[]
    const wrongField = fields.find((field) => body[field] !== expected[field])
    if (wrongField !== undefined) {
      return fail({
        reason: 'wrong-delivery-info',
        message: `${node}'s "delivery_info" for ${label} had ${wrongField}: ${formatValue(body[wrongField])}, expected ${formatValue(expected[wrongField])}.`,
        at,
        value,
        expected: expected[wrongField],
        actual: body[wrongField],
        steps: [...describePath(arrivals, arrival), replyStep],
      })
    }
    const extraField = Object.keys(withoutIds(body)).find((field) => !Object.hasOwn(expected, field))
    if (extraField === undefined) continue
    const message = `${node}'s "delivery_info" reply has an undocumented field, "${extraField}".`
    return fail({ reason: 'unexpected-field', message, at, value, actual: extraField, steps: [replyStep] })
  }
  return holds
}

/** A `delivery_info` request that got a reply. */
type DeliveryQuery = {
  operation: Operation & { reply: NonNullable<Operation['reply']> }
  at: number
  requestEventId: number
  replyEventId: number
}

export function findDeliveryQueries(run: Run): DeliveryQuery[] {
  return run.index.operations.flatMap((operation): DeliveryQuery[] => {
    const { request, reply, sent } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'delivery_info' || reply === undefined || arrival === undefined) return []
    const replyEventId = sent.reply?.event.id ?? arrival.id
    return [{ operation: { ...operation, reply }, at: arrival.at, requestEventId: arrival.id, replyEventId }]
  })
}

export function checkDeliveryInfoReplies(run: Run): Finding {
  const unanswered = run.index.operations.find(
    (operation) =>
      operation.request.type === 'delivery_info' &&
      operation.reply === undefined &&
      couldReply(run, operation),
  )
  if (unanswered === undefined) return holds
  return fail({
    reason: 'no-reply',
    message: `${unanswered.node} never replied to "delivery_info" for ${formatValue(unanswered.request.value)}.`,
    at: unanswered.invokedAt,
    steps: [step.requested(unanswered), step.replied(unanswered)],
  })
}

/** Describes the origin and the last four hops. */
function describePath(arrivals: FirstArrivals, arrival: FirstArrival): Step[] {
  return getPropagationPath(arrivals, arrival)
    .filter(({ hops }) => hops === 0 || hops > arrival.hops - 4)
    .map(({ node, value, type, delivery, hops }) =>
      step.event(
        delivery,
        `${node} first received it from ${delivery.src}, in ${formatType(type)} (hop ${hops}).`,
        value,
      ),
    )
}
