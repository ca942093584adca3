import {
  couldReply,
  type Finding,
  type FirstArrival,
  type FirstArrivals,
  findFirstArrivals,
  formatTime,
  formatType,
  formatValue,
  getPropagationPath,
  holds,
  type Run,
} from '#checks'
import { type Operation, valueKey, withoutIds } from '#trace'

/** Maelstrom's error code for what there is not. */
const unknownCode = 20

/** `delivery_info` tells how a value came to the node for the first time, and answers error 20 for one it does not know. */
export function deliveriesAgree(run: Run): Finding {
  const arrivals = findFirstArrivals(run)
  for (const asked of deliveryInfosOf(run)) {
    const { operation, arrivedId, answeredId, at } = asked
    const { node, client, request, reply } = operation
    const key = valueKey(request.value ?? null)
    const learned = run.index.replicaState.get(key)?.learned.get(node)
    const question = `At ${formatTime(at)} ${client} asked ${node} for the "delivery_info" of ${formatValue(request.value)}`
    const fails = (text: string, chain: string[] = []): Finding => ({
      kind: 'fails',
      at,
      message: `${question}. ${text}`,
      chain,
    })
    const { body } = reply
    const isError = body.type === 'error'
    const couldKnow = learned !== undefined && learned.id < answeredId
    const knew = learned !== undefined && learned.id < arrivedId
    if (isError && body.code === unknownCode && !knew) continue
    if (!couldKnow)
      return fails(
        `It did not know that value, and should have answered error ${unknownCode}; it answered ${formatValue(withoutIds(body))}.`,
      )
    const arrival = arrivals.get(`${node} ${key}`)
    if (arrival === undefined) {
      return fails(
        `It had shown the value since ${formatTime(learned.at)}, though no message with the value in it as itself had come to it.`,
      )
    }
    const { via, hops } = arrival
    if (isError)
      return fails(
        `It had known the value since ${formatTime(learned.at)}, and answered error ${formatValue(body.code)}.`,
      )
    const expected = { type: 'delivery_info_ok', value: request.value, delivered_via: via, hops }
    const fields = Object.keys(expected) as (keyof typeof expected)[]
    const wrong = fields.find((field) => body[field] !== expected[field])
    const extra = Object.keys(withoutIds(body)).find((field) => !Object.hasOwn(expected, field))
    if (wrong === undefined && extra === undefined) continue
    const answered =
      wrong === undefined
        ? `Its answer has a field "${extra}" that is not documented: ${formatValue(withoutIds(body))}`
        : `It answered ${wrong}: ${formatValue(body[wrong])}, and it is ${formatValue(expected[wrong])}`
    return fails(`${answered}.`, wayTold(arrivals, arrival))
  }
  return holds
}

/** An answered question for a value's delivery; the ids are those of the events by which it came and was answered. */
export type DeliveryAsked = {
  operation: Operation & { reply: NonNullable<Operation['reply']> }
  at: number
  arrivedId: number
  answeredId: number
}

export function deliveryInfosOf(run: Run): DeliveryAsked[] {
  return run.index.operations.flatMap((operation): DeliveryAsked[] => {
    const { request, reply, sent } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'delivery_info' || reply === undefined || arrival === undefined) return []
    return [
      {
        operation: { ...operation, reply },
        at: arrival.at,
        arrivedId: arrival.id,
        answeredId: sent.reply?.event.id ?? arrival.id,
      },
    ]
  })
}

/** The delivery requests that a node could have answered and did not. */
export function deliveriesAnswered(run: Run): Finding {
  const silent = run.index.operations.find(
    (operation) =>
      operation.request.type === 'delivery_info' &&
      operation.reply === undefined &&
      couldReply(run, operation),
  )
  if (silent === undefined) return holds
  const { client, node, request, invokedAt } = silent
  return {
    kind: 'fails',
    at: invokedAt,
    message: `${client} asked ${node} for the "delivery_info" of ${formatValue(request.value)} at ${formatTime(invokedAt)}, and got no answer.`,
  }
}

/** How a value came to a node, a step a sentence: the last few steps. */
function wayTold(arrivals: FirstArrivals, arrival: FirstArrival): string[] {
  const way = getPropagationPath(arrivals, arrival)
  const told = way.map(({ node, from, type, delivery, hops }) =>
    from === undefined
      ? `${delivery.src} gave ${node} ${formatValue(arrival.value)} at ${formatTime(delivery.at)}: 0 hops.`
      : `${node} first got it from ${from} at ${formatTime(delivery.at)}, in ${formatType(type)}: hop ${hops}.`,
  )
  return told.length <= 5 ? told : [told[0] as string, ...told.slice(-4)]
}
