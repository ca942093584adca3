// A request that lists values may be a push, or a pull that says what its sender has. Both can leave the same trace, with
// the bug at opposite ends. So a report shows what each node asked of the other, and doesn't say which one is wrong.

import { formatValue } from '../../../common/format.ts'
import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import { containsValue, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { explainLateReplies } from './late-replies.ts'
import {
  formatDeadline,
  formatInterval,
  type Gap,
  hasArrived,
  isAfter,
  isLost,
  isStillRepeating,
  minRounds,
} from './link-traffic.ts'
import { hasPayload, indexTraffic } from './request-types.ts'

/** A request, and the messages with which the two nodes then answered each other. */
type Exchange = [SentMessage, ...SentMessage[]]

export type Exchanges = {
  /** Started by the node that has it. */
  ofHolder: Exchange | undefined
  /** Started by a timer of the node that lacks it. */
  ofLacker: Exchange | undefined
  /** Set if that node stopped asking, or never asked. `ofLacker` is then its last exchange, if a message of it was lost. */
  silence?: { type: string; lastAt: number | undefined }
  /** Whether its requests get more than an ack. */
  isAnswered: boolean
}

/** Enough for a digest, a mismatch, a state and its reply. */
const maxExchangeLength = 4

/** The last exchange in each direction. Undefined unless the node that lacks something has asked, or could have. */
export function findExchanges(run: Run, gap: Gap): Exchanges | undefined {
  const { from, to, since, until } = gap
  const { timerTypes, answeredTypes } = indexTraffic(run)
  const isPeriodic = ({ event }: SentMessage) => timerTypes.has(event.body.type)
  const isAnswered = ({ event }: SentMessage) => answeredTypes.has(event.body.type)
  const fromHolder = run
    .forwards({ from, to, until })
    .filter((request) => isAfter(request.event, since))
    .filter((request) => isPeriodic(request) || run.triggerOf(request).from !== to)
  const ofHolder = findLastExchange(run, gap, fromHolder)
  const requests = run.forwards({ from: to, until }).filter(isPeriodic)
  const toHolder = requests.filter(({ event }) => event.dest === from)
  const [example] = requests.filter(isAnswered)

  if (example === undefined) {
    // A handler may stay silent if it has nothing to send. But a heartbeat asks for nothing, and nor does a single batch.
    const rounds = toHolder.filter((request) => hasPayload(request) && isAfter(request.event, since))
    const ofLacker = rounds.length >= minRounds ? findLastExchange(run, gap, rounds) : undefined
    return ofHolder && ofLacker && { ofHolder, ofLacker, isAnswered: false }
  }
  const ofLacker = findLastExchange(run, gap, toHolder.filter(isAnswered))
  if (ofLacker) return { ofHolder, ofLacker, isAnswered: true }
  const last = toHolder.findLast(isAnswered)
  const lastExchange = last && followRequest(run, last)
  const wasLost = lastExchange?.some(isLost)
  const isInFlight = last && isAfter(last.event, since) && !wasLost
  if (isInFlight || isStillRepeating(toHolder.filter(isAnswered), until)) return undefined
  const silence = { type: (last ?? example).event.body.type, lastAt: last?.event.at }
  // Without an exchange to set it against, the holder's matters only if it had the value.
  const isRelevant = wasLost || ofHolder?.some((message) => offersValue(gap, message))
  return {
    ofHolder: isRelevant ? ofHolder : undefined,
    ofLacker: wasLost ? lastExchange : undefined,
    isAnswered: true,
    silence,
  }
}

function followRequest(run: Run, request: SentMessage): Exchange {
  const { responses } = indexTraffic(run)
  const exchange: Exchange = [request]
  for (
    let next = responses.get(request);
    next && exchange.length < maxExchangeLength;
    next = responses.get(next)
  )
    exchange.push(next)
  return exchange
}

/** A node may send several types of request. The one that carried the value, or had the most room for it, comes first. */
function findLastExchange(run: Run, gap: Gap, requests: SentMessage[]): Exchange | undefined {
  const { since, until, deadline = until, reachableAt = 0 } = gap
  const isInTime = (message: SentMessage) =>
    hasArrived(message) &&
    message.deliveries.slice(0, 1).every((delivery) => isAfter(delivery, since) && delivery.at <= until)
  const all = requests
    .filter(({ event }) => event.at >= reachableAt)
    .map((request) => followRequest(run, request))
    .filter((exchange) => exchange.every(isInTime))
  const byDeadline = all.filter((exchange) =>
    exchange.every(({ deliveries }) => Number(deliveries[0]?.at) <= deadline),
  )
  const exchanges = byDeadline.length > 0 ? byDeadline : all
  return (
    exchanges.findLast((exchange) => exchange.some((message) => offersValue(gap, message))) ??
    findBeforeCursorMoved(gap, exchanges) ??
    exchanges.findLast(([, response]) => response && hasPayload(response)) ??
    exchanges.findLast(([request]) => hasPayload(request)) ??
    exchanges.at(-1)
  )
}

/**
 * The last answered exchange before the lacking node's request changed, if it then stayed the same. A cursor says
 * what the node has. Once it has moved past a value, correct code wouldn't send that value either.
 */
function findBeforeCursorMoved(gap: Gap, exchanges: Exchange[]): Exchange | undefined {
  const last = exchanges.at(-1)
  if (last?.[0].event.src !== gap.to || last.some((message) => isMention(gap, message))) return undefined
  const series = exchanges.filter(([{ event }]) => event.body.type === last[0].event.body.type)
  const contents = series.map(([{ event }]) => getContentKey(event.body))
  const index = contents.findLastIndex((content) => content !== contents.at(-1))
  const [, answer] = series[index] ?? []
  return answer && hasPayload(answer) && index < series.length - minRounds ? series[index] : undefined
}

const offersValue = ({ from, value }: Gap, { event }: SentMessage) =>
  value !== undefined && event.src === from && containsValue(event.body, value)

const isMention = (gap: Gap, message: SentMessage) =>
  offersValue({ ...gap, value: gap.element ?? gap.value }, message) && hasArrived(message)

const changedReads = (run: Run, message: SentMessage) =>
  run.events('learn', 'forget').some((change) => run.triggerOf(change).message === message)

/**
 * Draws the exchanges. The cause only chooses the code to open on, because the code of every message is shown with it.
 * There's none if no message has the value, and no request is answered.
 */
export function describeExchanges(run: Run, gap: Gap, exchanges: Exchanges): Step[] {
  const { from, to, until, value, element = value } = gap
  const { ofHolder, ofLacker, isAnswered, silence } = exchanges
  const isBothWays = ofLacker !== undefined && ofHolder !== undefined
  // If the node asked and got it, then the other direction adds nothing.
  const wasBrought = isAnswered && ofLacker?.some((message) => isMention(gap, message))
  const shown = [ofLacker, wasBrought ? undefined : ofHolder].filter((exchange) => exchange !== undefined)
  const isRequest = (message: SentMessage) => shown.some(([request]) => request === message)
  const findLastOffer = (exchange?: Exchange) => exchange?.findLast(({ event }) => event.src === from)
  const mentions = shown.flat().filter((message) => isMention(gap, message))
  const carriers = value === undefined ? [] : mentions
  // This is the exchange that should have closed the gap, if nodes do what they seem to.
  const main = (isAnswered ? ofLacker : ofHolder) ?? []
  const lead =
    mentions.find((message) => !isRequest(message) && (isAnswered || value !== undefined)) ??
    (isAnswered ? ofLacker?.[0] : carriers[0])

  function caption(message: SentMessage): string | undefined {
    const subject = `${from}'s ${formatValue(message.event.body.type)}`
    if (carriers.includes(message))
      return `${subject} contained ${formatValue(value)}, and ${to} didn't store it.`
    if (silence || !isBothWays) return undefined
    // If requests are answered, then it's an answer that should have had the value.
    if (isAnswered && isRequest(message)) return undefined
    if (value !== undefined)
      return shown.map(findLastOffer).includes(message)
        ? `${subject} didn't contain ${formatValue(value)}.`
        : undefined
    if (message !== findLastOffer(isAnswered ? ofLacker : ofHolder) || changedReads(run, message))
      return undefined
    const focus = element === undefined ? undefined : { value: element }
    return `${step.received(message, undefined, focus).text} Its reads didn't change.`
  }

  const steps = shown.flat().map((message): Step => {
    const text = caption(message)
    // The other exchange's replies run the same code, on the other node.
    const showsCode =
      isRequest(message) || main.some((other) => other === message) || message.event.src === from
    const described: Step = {
      ...step.received(message),
      ...(text !== undefined && { text, value, restatesMessage: undefined }),
      ...(isBothWays && { isDecisive: true }),
      ...(isBothWays && showsCode && { showsCode: true }),
    }
    return message === lead && !silence ? step.cause(described) : described
  })
  if (silence === undefined) return steps
  const type = formatValue(silence.type)
  const text =
    silence.lastAt === undefined
      ? `${to} sent ${from} no ${type}${formatDeadline(run, gap)}.`
      : `${to} sent ${from} no further ${type} ${formatInterval(run, silence.lastAt, until)}.`
  const at = Math.max(gap.since.at, gap.reachableAt ?? 0, ...(ofLacker ?? []).map(({ event }) => event.at))
  return [...steps, step.cause(step.missing(at, text, { node: to, link: { from: to, to: from }, value }))]
}

/**
 * `describeExchanges`, for something that messages don't show, such as a removal or a count. Unless requests are answered,
 * it keeps `asPush`, the steps that explain the gap if nodes push.
 */
export function explainByExchanges(run: Run, gap: Omit<Gap, 'value'>, asPush: Step[]): Step[] {
  const lateReplies = explainLateReplies(run, gap)
  if (lateReplies) return lateReplies
  const exchanges = findExchanges(run, gap)
  if (exchanges === undefined) return asPush
  const steps = describeExchanges(run, gap, exchanges)
  if (exchanges.isAnswered) return steps
  const isSameMessage = (a: Step, b: Step) => run.messageAt(a.eventId) === run.messageAt(b.eventId)
  return [
    ...steps.filter((drawn) => !asPush.some((other) => isSameMessage(drawn, other))),
    ...asPush.map(
      (other): Step =>
        steps.some((drawn) => isSameMessage(drawn, other))
          ? { ...other, isDecisive: true, showsCode: true }
          : other,
    ),
  ]
}
