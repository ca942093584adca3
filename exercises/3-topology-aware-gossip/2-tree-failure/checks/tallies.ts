import { formatTime, formatValue, getReplicaHistory, type Run, type Step, step } from '#checks'
import type { Body, EventOf, Operation } from '#trace'
import { type AckWait, getTreeTraffic } from './ack-waits.ts'
import { createStartLookup } from './outages.ts'
import { findMessagesWithValues, isAck, type ValueMessage } from './value-messages.ts'

/** A node's reply to `check_acks` or `failure_stats`. `arrival` is the delivery of the request. */
export type CounterReply = {
  operation: Operation
  node: string
  at: number
  arrival: EventOf<'deliver'>
  replyEventId: number
  body: Body
}

/** The acceptable values of a counter, inclusive, and a step for each event that was counted. */
export type Tally = {
  min: number
  max: number
  explain(): Step[]
  /** Sends that don't count, but could account for a value that is too high. */
  excluded?: AckWait[]
}

type DirectMessage = ValueMessage & { isOptional: boolean }

/** A node that polls for timeouts may detect them this much later. */
const sweepDelayMs = 100
const maxEndedWaits = 2

export function findCounterReplies({ index }: Run, type: 'check_acks' | 'failure_stats'): CounterReply[] {
  return index.operations.flatMap((operation): CounterReply[] => {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (request.type !== type || reply?.body.type !== `${type}_ok` || arrival === undefined) return []
    const replyEventId = sent.reply?.event.id ?? arrival.id
    return [{ operation, node, at: reply.at, arrival, replyEventId, body: reply.body }]
  })
}

/** Every message that a node could count as direct. Retries, replies, receipts and catch-up messages are optional. */
export function findDirectMessages(run: Run): DirectMessage[] {
  const { waits, direct, retries } = getTreeTraffic(run)
  const history = getReplicaHistory(run)
  const findLastStart = createStartLookup(run)
  const isCatchUp = ({ sent: { event }, keys }: ValueMessage) => {
    const start = findLastStart(event.dest, event.id)
    return start?.again === true && keys.some((key) => history.hadValue(event.src, key, start))
  }
  const treeSends = new Set(waits.map(({ send }) => send))
  const required = direct.filter(
    (message) => !message.sent.isReply && !retries.has(message) && !isCatchUp(message),
  )
  const requiredSends = new Set(required.map(({ sent }) => sent))
  return findMessagesWithValues(run)
    .filter(
      ({ sent }) =>
        !treeSends.has(sent.event) && (!isAck(sent) || direct.some((other) => other.sent === sent)),
    )
    .map((message) => ({ ...message, isOptional: !requiredSends.has(message.sent) }))
}

/** A message with several values may count once, or once per value. */
export function tallyDirectMessages(messages: DirectMessage[]): Tally {
  return {
    min: messages.filter(({ isOptional }) => !isOptional).length,
    max: messages.reduce((sum, { values }) => sum + values.length, 0),
    explain: () => messages.map(({ sent, isOptional }) => markOptional(step.sent(sent), isOptional)),
  }
}

export function tallyPending(waits: AckWait[], reply: CounterReply): Tally {
  const unacked = waits.filter(({ ack }) => ack === undefined || ack.id > reply.replyEventId)
  const pending = unacked.filter((wait) => !isOverdue(wait, reply))
  const overdue = unacked.filter((wait) => isOverdue(wait, reply))
  const acked = waits.filter((wait) => !unacked.includes(wait))
  // Show the acked sends only if the timeouts can't account for the reported number.
  const excluded =
    Number(reply.body.pending) <= pending.length + overdue.length ? overdue : [...overdue, ...acked]
  return { ...tallyWaits(pending, ({ timeoutAt }) => reply.at < timeoutAt, reply.at), excluded }
}

/**
 * A node may count a timeout as soon as it expires. It must count it by the next `check_acks`, unless the ack
 * arrives first.
 */
export function tallyFailures(
  timeouts: AckWait[],
  { node, arrival, at }: CounterReply,
  ackChecks: CounterReply[],
): Tally {
  const before = ackChecks.filter((check) => check.node === node && check.replyEventId < arrival.id)
  const isRequired = (wait: AckWait) =>
    before.some(
      (check) => isOverdue(wait, check) && (wait.ack === undefined || wait.ack.id > check.arrival.id),
    )
  return tallyWaits(timeouts, isRequired, at)
}

/** Uses the time of the request, because a paused node handles it before the timers that expired later in the pause. */
function isOverdue({ timeoutAt }: AckWait, { operation }: CounterReply): boolean {
  return operation.invokedAt > timeoutAt + sweepDelayMs
}

function tallyWaits(waits: AckWait[], isRequired: (wait: AckWait) => boolean, at: number): Tally {
  const explain = () => waits.map((wait) => markOptional(describeWait(wait, at), !isRequired(wait)))
  return { min: waits.filter(isRequired).length, max: waits.length, explain }
}

export function describeWait({ node, neighbor, value, send, timeoutAt }: AckWait, at: number): Step {
  const outcome = at >= timeoutAt ? `timed out at ${formatTime(timeoutAt)}` : 'was still pending'
  return step.event(send, `${node} sent ${formatValue(value)} to ${neighbor}. The ack ${outcome}.`, value)
}

function markOptional(counted: Step, isOptional: boolean): Step {
  return isOptional ? { ...counted, text: `${counted.text} Counting it is optional.` } : counted
}

/** Shows how the latest of these sends ended, for a counter that may wrongly include them. */
export function explainEndedWaits(waits: AckWait[]): Step[] {
  return waits
    .slice(-maxEndedWaits)
    .flatMap(({ node, neighbor, value, send, timeoutAt, ack }) => [
      step.event(send, `${node} sent ${formatValue(value)} to ${neighbor}.`, value),
      ack !== undefined && ack.at < timeoutAt
        ? step.event(
            ack,
            `${node} received ${neighbor}'s ack in time, so the pair was no longer pending.`,
            value,
          )
        : step.note(
            timeoutAt,
            `The wait for ${neighbor}'s ack timed out, so the pair was no longer pending.`,
            { node, value },
          ),
    ])
}
