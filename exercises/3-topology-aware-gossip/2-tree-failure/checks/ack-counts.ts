import {
  type Finding,
  fail,
  formatNumber,
  formatTime,
  formatValue,
  getReplicaHistory,
  holds,
  type Run,
  type Step,
  step,
  type Violation,
} from '#checks'
import type { Body, EventOf, Operation } from '#trace'
import { type AckWait, ackTimeoutMs, getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { createStartLookup } from './outages.ts'
import { findRepliesWithValues, type ValueMessage } from './value-messages.ts'

/** A node's reply to `check_acks` or `failure_stats`. */
type CounterReply = {
  operation: Operation
  node: string
  at: number
  /** The delivery of the request. */
  arrival: EventOf<'deliver'>
  replyEventId: number
  body: Body
}

/** The acceptable values of a counter, inclusive. */
type Range = { min: number; max: number }

/** The counters in `check_acks` and `failure_stats` must match the trace since the node last started. */
export function checkAckCounts(run: Run): Finding {
  const { waits, retries, ...traffic } = getTreeTraffic(run)
  const findLastStart = createStartLookup(run)
  const replies = findRepliesWithValues(run)
  const direct = [...traffic.direct.filter(({ sent }) => !sent.isReply), ...replies]
  const optionalSends = new Set([...retries, ...replies, ...findCatchUpMessages(run, direct)])
  const ackChecks = findCounterReplies(run, 'check_acks')
  const reported = new Map<string, number>()
  const allReplies = [...ackChecks, ...findCounterReplies(run, 'failure_stats')]
  for (const reply of allReplies.sort((a, b) => a.replyEventId - b.replyEventId)) {
    const { node, at, replyEventId, body, arrival } = reply
    const startId = findLastStart(node, arrival.id)?.id ?? 0
    const nodeWaits = waits.filter(
      ({ send }) => send.src === node && send.id > startId && send.id < replyEventId,
    )
    const sent = direct.filter(
      ({ sent: { event } }) => event.src === node && event.id > startId && event.id < replyEventId,
    )
    const getDirectRange = (messages: ValueMessage[]): Range => ({
      min: messages.filter((delivery) => !optionalSends.has(delivery)).length,
      max: messages.length,
    })
    if (body.type === 'check_acks_ok') {
      const unacked = nodeWaits.filter(({ ack }) => ack === undefined || ack.id > replyEventId)
      const incarnation = `${node} ${startId}`
      const timeouts =
        nodeWaits.filter((wait) => isTimedOut(wait, at)).length - (reported.get(incarnation) ?? 0)
      reported.set(incarnation, (reported.get(incarnation) ?? 0) + Number(body.timed_out))
      const sentByCall = direct.filter(({ sent: { event } }) => isSentWhileHandling(event, reply))
      const violation =
        checkCounter(reply, 'pending', getPendingRange(unacked, at), () => describeWaits(nodeWaits, at)) ??
        checkCounter(reply, 'timed_out', { min: 0, max: timeouts }, () => describeWaits(nodeWaits, at)) ??
        checkCounter(reply, 'direct_sent', getDirectRange(sentByCall), () => describeDirectSends(sentByCall))
      if (violation !== undefined) return violation
    } else {
      const violation =
        checkCounter(reply, 'total_failures', getFailureRange(nodeWaits, reply, ackChecks), () =>
          describeWaits(nodeWaits, at),
        ) ?? checkCounter(reply, 'direct_deliveries', getDirectRange(sent), () => describeDirectSends(sent))
      if (violation !== undefined) return violation
    }
  }
  return checkTotalsGrowth(run)
}

export function findCounterReplies({ index }: Run, type: 'check_acks' | 'failure_stats'): CounterReply[] {
  return index.operations.flatMap((operation): CounterReply[] => {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (request.type !== type || reply?.body.type !== `${type}_ok` || arrival === undefined) return []
    const replyEventId = sent.reply?.event.id ?? arrival.id
    return [{ operation, node, at: reply.at, arrival, replyEventId, body: reply.body }]
  })
}

/** When `check_acks` is the only event between two `failure_stats`, the totals must grow by the amounts it reported. */
function checkTotalsGrowth({ index: { operations }, trace }: Run): Finding {
  for (const [index, check] of operations.entries()) {
    const getAdjacentStats = (offset: number) => {
      const other = operations[index + offset]
      const isSamePoll =
        other?.node === check.node && other.client === check.client && other.reply?.at === check.reply?.at
      return isSamePoll && other.reply?.body.type === 'failure_stats_ok' ? other : undefined
    }
    const [before, after] = [getAdjacentStats(-1), getAdjacentStats(1)]
    if (check.reply?.body.type !== 'check_acks_ok' || before === undefined || after === undefined) continue
    const [from, to] = [before.sent.deliveries[0]?.id ?? 0, after.sent.deliveries[0]?.id ?? 0]
    const isUninterrupted = !trace.events.some(
      (event) =>
        event.id > from &&
        event.id < to &&
        (event.kind === 'timer'
          ? event.node === check.node
          : event.kind === 'deliver' && event.dest === check.node && event.src !== check.client),
    )
    if (!isUninterrupted) continue
    for (const [field, total] of [
      ['timed_out', 'total_failures'],
      ['direct_sent', 'direct_deliveries'],
    ] as const) {
      const growth = Number(after.reply?.body[total]) - Number(before.reply?.body[total])
      const reported = Number(check.reply.body[field])
      if (growth === reported) continue
      return fail({
        reason: 'inconsistent-totals',
        message: `${check.node}'s "check_acks" reported ${field}: ${reported}, so ${total} should have grown by ${reported}, but it grew by ${growth}.`,
        at: check.reply.at,
        expected: reported,
        actual: growth,
        steps: [step.replied(before), step.cause(step.replied(check)), step.replied(after)],
      })
    }
  }
  return holds
}

/** Direct messages that help a restarted node catch up. Counting them is optional. */
function findCatchUpMessages(run: Run, direct: ValueMessage[]): Set<ValueMessage> {
  const history = getReplicaHistory(run)
  const findLastStart = createStartLookup(run)
  return new Set(
    direct.filter(({ sent: { event }, keys }) => {
      const start = findLastStart(event.dest, event.id)
      return start?.again === true && keys.some((key) => history.hadValue(event.src, key, start))
    }),
  )
}

function getPendingRange(unacked: AckWait[], at: number): Range {
  const min = unacked.filter(({ send }) => at - send.at < ackTimeoutMs).length
  return { min, max: unacked.filter(({ send }) => at - send.at <= ackTimeoutMs).length }
}

/** A node may count a timeout as soon as it expires, and must by the next `check_acks` unless the ack arrives first. */
function getFailureRange(
  nodeWaits: AckWait[],
  { node, arrival, replyEventId, at }: CounterReply,
  ackChecks: CounterReply[],
): Range {
  const before = ackChecks.filter((check) => check.node === node && check.replyEventId < arrival.id)
  const mustBeCounted = (wait: AckWait) =>
    before.some(
      (check) => check.at > wait.timeoutAt && (wait.ack === undefined || wait.ack.id > check.arrival.id),
    )
  const timeouts = nodeWaits.filter((wait) => isTimedOut(wait, at) && wait.send.id < replyEventId)
  return { min: timeouts.filter(mustBeCounted).length, max: timeouts.length }
}

function isSentWhileHandling(
  { id, src, cause }: EventOf<'send'>,
  { node, arrival, replyEventId }: CounterReply,
): boolean {
  return src === node && (cause === arrival.id || (id > arrival.id && id < replyEventId))
}

function checkCounter(
  { operation, node, at, body }: CounterReply,
  field: keyof typeof counterDefinitions,
  { min, max }: Range,
  explain: () => Step[],
): Violation | undefined {
  const actual = body[field]
  if (typeof actual === 'number' && Number.isInteger(actual) && actual >= min && actual <= max)
    return undefined
  const range = min === max ? formatNumber(min) : `${formatNumber(min)} to ${formatNumber(max)}`
  return fail({
    reason: 'wrong-counter',
    message: `${node} reported ${field}: ${formatValue(actual)}, expected ${range}. It counts ${counterDefinitions[field]}.`,
    at,
    expected: { field, min, max },
    actual,
    steps: [...explain(), step.cause(step.replied(operation))],
  })
}

const counterDefinitions = {
  pending: `the unacked (value, neighbor) pairs sent less than ${ackTimeoutMs} ms ago`,
  timed_out: `the (value, neighbor) pairs that passed the ${ackTimeoutMs} ms timeout and weren't reported by an earlier call`,
  direct_sent: 'the direct messages that this call sent',
  total_failures: `the (value, neighbor) pairs not acked within ${ackTimeoutMs} ms, since the node started`,
  direct_deliveries: 'the messages sent directly instead of along the tree, since the node started',
}

/** Describes the most recent waits and the most recent timeouts. */
function describeWaits(waits: AckWait[], at: number): Step[] {
  const timedOut = waits.filter((wait) => isTimedOut(wait, at)).slice(-3)
  return [...new Set([...timedOut, ...waits.slice(-4)])].map(
    ({ node, neighbor, value, send, ack, timeoutAt }) => {
      const outcome =
        ack !== undefined && ack.at <= at
          ? `arrived at ${formatTime(ack.at)}`
          : at >= timeoutAt
            ? `timed out at ${formatTime(timeoutAt)}`
            : 'was still pending'
      return step.event(send, `${node} sent ${formatValue(value)} to ${neighbor}. The ack ${outcome}.`, value)
    },
  )
}

function describeDirectSends(direct: ValueMessage[]): Step[] {
  return direct.slice(-4).map(({ sent, values }) => ({ ...step.sent(sent), value: values[0] }))
}
