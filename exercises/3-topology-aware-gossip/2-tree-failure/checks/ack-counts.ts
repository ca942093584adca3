import {
  type Finding,
  fail,
  formatNumber,
  formatValue,
  holds,
  pluralize,
  type Run,
  step,
  type Violation,
} from '#checks'
import type { EventOf } from '#trace'
import { ackTimeoutMs, getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { createStartLookup } from './outages.ts'
import {
  type CounterReply,
  describeWait,
  explainEndedWaits,
  findCounterReplies,
  findDirectMessages,
  type Tally,
  tallyDirectMessages,
  tallyFailures,
  tallyPending,
} from './tallies.ts'

type Counter = keyof typeof counterDefinitions

/** The counters in `check_acks` and `failure_stats` must match the trace since the node last started. */
export function checkAckCounts(run: Run): Finding {
  const { waits } = getTreeTraffic(run)
  const findLastStart = createStartLookup(run)
  const direct = findDirectMessages(run)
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
    const timeouts = nodeWaits.filter((wait) => isTimedOut(wait, at))
    const ackedInTime = nodeWaits.filter(
      (wait) => wait.ack !== undefined && wait.ack.id < replyEventId && !isTimedOut(wait, at),
    )
    const tallies: [Counter, Tally][] = []
    if (body.type === 'check_acks_ok') {
      const incarnation = `${node} ${startId}`
      const earlier = reported.get(incarnation) ?? 0
      reported.set(incarnation, earlier + Number(body.timed_out))
      const explain = () => [
        ...timeouts.map((wait) => describeWait(wait, at)),
        ...(earlier > 0
          ? [step.note(at, `Earlier calls had already reported ${pluralize(earlier, 'timeout')}.`)]
          : []),
      ]
      const sentByCall = direct.filter(({ sent: { event } }) => isSentWhileHandling(event, reply))
      tallies.push(
        ['pending', tallyPending(nodeWaits, reply)],
        ['timed_out', { min: 0, max: timeouts.length - earlier, explain, excluded: ackedInTime }],
        ['direct_sent', tallyDirectMessages(sentByCall)],
      )
    } else {
      tallies.push(
        ['total_failures', { ...tallyFailures(timeouts, reply, ackChecks), excluded: ackedInTime }],
        ['direct_deliveries', tallyDirectMessages(sent)],
      )
    }
    for (const [field, tally] of tallies) {
      const violation = checkCounter(reply, field, tally)
      if (violation !== undefined) return violation
    }
  }
  return checkTotalsGrowth(run)
}

/** The reply in which `finding` found a wrong `field` counter. */
export function findWrongReply(
  run: Run,
  finding: Violation | undefined,
  field: Counter,
): CounterReply | undefined {
  if (finding?.reason !== 'wrong-counter' || (finding.expected as { field: Counter }).field !== field)
    return undefined
  const replies = [...findCounterReplies(run, 'check_acks'), ...findCounterReplies(run, 'failure_stats')]
  return replies.find(({ replyEventId }) => replyEventId === finding.steps.at(-1)?.eventId)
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
    const isInterrupted = trace.events
      .slice(from + 1, to)
      .some((event) =>
        event.kind === 'timer'
          ? event.node === check.node
          : event.kind === 'deliver' && event.dest === check.node && event.src !== check.client,
      )
    if (isInterrupted) continue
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

function isSentWhileHandling(
  { id, src, cause }: EventOf<'send'>,
  { node, arrival, replyEventId }: CounterReply,
): boolean {
  return src === node && (cause === arrival.id || (id > arrival.id && id < replyEventId))
}

function checkCounter(
  { operation, node, at, body }: CounterReply,
  field: Counter,
  { min, max, explain, excluded = [] }: Tally,
): Violation | undefined {
  const actual = body[field]
  if (typeof actual === 'number' && Number.isInteger(actual) && actual >= min && actual <= max)
    return undefined
  const range = min === max ? formatNumber(min) : `${formatNumber(min)} to ${formatNumber(max)}`
  const evidence = [...explain(), ...(Number(actual) > max ? explainEndedWaits(excluded) : [])]
  return fail({
    reason: 'wrong-counter',
    message: `${node} reported ${field}: ${formatValue(actual)}, expected ${range}. It counts ${counterDefinitions[field]}.`,
    at,
    expected: { field, min, max },
    actual,
    steps: [
      ...evidence,
      evidence.length === 0 && step.note(at, `${node} had nothing to count in ${field}.`),
      step.cause(step.replied(operation)),
    ],
  })
}

const counterDefinitions = {
  pending: `the unacked (value, neighbor) pairs sent less than ${ackTimeoutMs} ms ago`,
  timed_out: `the (value, neighbor) pairs that passed the ${ackTimeoutMs} ms timeout and weren't reported by an earlier call`,
  direct_sent: 'the direct messages that this call sent',
  total_failures: `the (value, neighbor) pairs not acked within ${ackTimeoutMs} ms, since the node started`,
  direct_deliveries: 'the messages sent directly instead of along the tree, since the node started',
}
