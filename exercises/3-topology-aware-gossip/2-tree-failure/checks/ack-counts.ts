import {
  type Finding,
  formatList,
  formatNumber,
  formatTime,
  formatType,
  formatValue,
  getReplicaHistory,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
} from '#checks'
import type { EventOf } from '#trace'
import { isTimedOut, patienceMs, treeTalkOf, type Wait } from './ack-waits.ts'
import { answersWithValues, type Delivery } from './deliveries.ts'
import { startsIn } from './outages.ts'

/** A client's `check_acks` or `failure_stats`, answered. */
type Count = {
  node: string
  client: string
  at: number
  arrival: EventOf<'deliver'>
  /** The id of the event by which the answer left. */
  answeredId: number
  body: { [field: string]: unknown }
}

/** What a field of the answer may be. Where it may be two things, both are right. */
type Range = { least: number; most: number }

/** `check_acks` and `failure_stats` tell what the trace counted on that node since it started. */
export function ackCountsAgree(run: Run, workload: SetWorkload): Finding {
  const { waits, repeats, ...talk } = treeTalkOf(run, workload)
  const starts = startsIn(run)
  const answers = answersWithValues(run, workload)
  const direct = [...talk.direct.filter(({ sent }) => !sent.isReply), ...answers]
  const optional = new Set([...repeats, ...answers, ...caughtUp(run, direct)])
  const checks = countsOf(run, 'check_acks')
  const reported = new Map<string, number>()
  for (const asked of [...checks, ...countsOf(run, 'failure_stats')].sort(byAnswer)) {
    const { node, at, answeredId, body, arrival } = asked
    const from = starts(node, arrival.id)?.id ?? 0
    const its = waits.filter(({ send }) => send.src === node && send.id > from && send.id < answeredId)
    const sent = direct.filter(
      ({ sent: { event } }) => event.src === node && event.id > from && event.id < answeredId,
    )
    const directly = (among: Delivery[]): Range => ({
      least: among.filter((delivery) => !optional.has(delivery)).length,
      most: among.length,
    })
    if (body.type === 'check_acks_ok') {
      const open = its.filter(({ ack }) => ack === undefined || ack.id > answeredId)
      const life = `${node} ${from}`
      const over = its.filter((wait) => isTimedOut(wait, at)).length - (reported.get(life) ?? 0)
      reported.set(life, (reported.get(life) ?? 0) + Number(body.timed_out))
      const inCall = direct.filter(({ sent: { event } }) => isOfCall(event, asked))
      const problem =
        differs(asked, 'pending', body.pending, waiting(open, at)) ??
        differs(asked, 'timed_out', body.timed_out, { least: 0, most: over })
      if (problem !== undefined) return { ...problem, chain: tellWaits(its, at) }
      const other = differs(asked, 'direct_sent', body.direct_sent, directly(inCall))
      if (other !== undefined) return { ...other, chain: tellDirect(inCall) }
    } else {
      const problem = differs(asked, 'total_failures', body.total_failures, failures(its, asked, checks))
      if (problem !== undefined) return { ...problem, chain: tellWaits(its, at) }
      const other = differs(asked, 'direct_deliveries', body.direct_deliveries, directly(sent))
      if (other !== undefined) return { ...other, chain: tellDirect(sent) }
    }
  }
  return addsUp(run)
}

/** Every answered request of one of these two types, in the order of asking. */
export function countsOf({ index }: Run, type: 'check_acks' | 'failure_stats'): Count[] {
  return index.operations.flatMap(({ request, node, client, sent, reply }): Count[] => {
    const [arrival] = sent.deliveries
    if (request.type !== type || reply?.body.type !== `${type}_ok` || arrival === undefined) return []
    const answeredId = sent.reply?.event.id ?? arrival.id
    return [{ node, client, at: reply.at, arrival, answeredId, body: reply.body }]
  })
}

/** Between two `failure_stats` the totals grow by what the one `check_acks` between them reported. */
function addsUp({ index: facts, trace }: Run): Finding {
  for (const [index, check] of facts.operations.entries()) {
    const same = (offset: number) => {
      const other = facts.operations[index + offset]
      const isNext =
        other?.node === check.node && other.client === check.client && other.reply?.at === check.reply?.at
      return isNext && other.reply?.body.type === 'failure_stats_ok' ? other : undefined
    }
    const [before, after] = [same(-1), same(1)]
    if (check.reply?.body.type !== 'check_acks_ok' || before === undefined || after === undefined) continue
    const [from, to] = [before.sent.deliveries[0]?.id ?? 0, after.sent.deliveries[0]?.id ?? 0]
    const isAlone = !trace.events.some(
      (event) =>
        event.id > from &&
        event.id < to &&
        (event.kind === 'timer'
          ? event.node === check.node
          : event.kind === 'deliver' && event.dest === check.node && event.src !== check.client),
    )
    if (!isAlone) continue
    for (const [field, total] of [
      ['timed_out', 'total_failures'],
      ['direct_sent', 'direct_deliveries'],
    ] as const) {
      const grown = Number(after.reply?.body[total]) - Number(before.reply?.body[total])
      const said = Number(check.reply.body[field])
      if (grown === said) continue
      return {
        kind: 'fails',
        at: check.reply.at,
        message: `At ${formatTime(check.reply.at)} ${check.node} was asked "failure_stats", then "check_acks", then "failure_stats" again, with nothing in between. Its ${total} went from ${formatValue(before.reply?.body[total])} to ${formatValue(after.reply?.body[total])}, and "check_acks" said ${field}: ${formatValue(check.reply.body[field])}. The one should have grown by the other.`,
      }
    }
  }
  return holds
}

/** The direct messages to nodes that had come back empty: a node may count them as its fallback or not. */
function caughtUp(run: Run, direct: Delivery[]): Set<Delivery> {
  const knowing = getReplicaHistory(run)
  const starts = startsIn(run)
  return new Set(
    direct.filter(({ sent: { event }, keys }) => {
      const back = starts(event.dest, event.id)
      return back?.again === true && keys.some((key) => knowing.hadValue(event.src, key, back))
    }),
  )
}

function waiting(open: Wait[], at: number): Range {
  const least = open.filter(({ send }) => at - send.at < patienceMs).length
  return { least, most: open.filter(({ send }) => at - send.at <= patienceMs).length }
}

/** What a timer notices at once, the next `check_acks` notices at the latest; an acknowledgement may come between. */
function failures(its: Wait[], { node, arrival, answeredId, at }: Count, checks: Count[]): Range {
  const before = checks.filter((check) => check.node === node && check.answeredId < arrival.id)
  const isNoticed = (wait: Wait) =>
    before.some((check) => check.at > wait.due && (wait.ack === undefined || wait.ack.id > check.arrival.id))
  const over = its.filter((wait) => isTimedOut(wait, at) && wait.send.id < answeredId)
  return { least: over.filter(isNoticed).length, most: over.length }
}

/** Whether a message was sent in the course of answering this request. */
function isOfCall({ id, src, cause }: EventOf<'send'>, { node, arrival, answeredId }: Count): boolean {
  return src === node && (cause === arrival.id || (id > arrival.id && id < answeredId))
}

function differs(
  { node, at, body }: Count,
  field: Field,
  said: unknown,
  { least, most }: Range,
): (Finding & { kind: 'fails' }) | undefined {
  if (typeof said === 'number' && Number.isInteger(said) && said >= least && said <= most) return undefined
  const type = String(body.type).replace(/_ok$/, '')
  const expected =
    least === most
      ? formatNumber(least)
      : least === 0
        ? `at most ${formatNumber(most)}`
        : `${formatNumber(least)} to ${formatNumber(most)}`
  return {
    kind: 'fails',
    at,
    message: `At ${formatTime(at)} ${node} answered "${type}" with ${field}: ${formatValue(said as never)}. Expected ${expected}: ${meaning[field]}.`,
  }
}

type Field = 'pending' | 'timed_out' | 'direct_sent' | 'total_failures' | 'direct_deliveries'

const meaning: { [field in Field]: string } = {
  pending: `the values sent to a tree neighbour less than ${patienceMs} ms ago and not acknowledged yet, each neighbour by itself`,
  timed_out: `the values, each neighbour by itself, whose ${patienceMs} ms were over and which no earlier call had reported`,
  direct_sent: 'the messages that this call sent to bring a value to a node directly',
  total_failures: `the values, each neighbour by itself, that were not acknowledged within ${patienceMs} ms since the node started`,
  direct_deliveries:
    'the messages by which the node has brought a value to another directly, not along the tree, since it started',
}

/** A few waits of a node, and how each went: the last ones, and the last few that failed. */
function tellWaits(its: Wait[], at: number): string[] {
  const failed = its.filter((wait) => isTimedOut(wait, at)).slice(-3)
  const shown = its
    .filter((wait, index) => failed.includes(wait) || index >= its.length - 4)
    .map(({ node, neighbour, value, send, ack, due }) => {
      const sent = `${node} sent ${formatValue(value)} to ${neighbour} at ${formatTime(send.at)}`
      if (ack !== undefined && ack.at <= at)
        return `${sent}; the acknowledgement came at ${formatTime(ack.at)}.`
      return `${sent}; by ${formatTime(at)}, ${formatTime(at - send.at)} later, no acknowledgement had come${at >= due ? ': that is a failure' : ''}.`
    })
  const left = its.length - shown.length
  return left > 0 ? [`${pluralize(left, 'earlier value')} left out.`, ...shown] : shown
}

/** The last few messages that count as direct. */
function tellDirect(direct: Delivery[]): string[] {
  const shown = direct
    .slice(-4)
    .map(
      ({ sent: { event }, values }) =>
        `${event.src} sent ${formatList(values.map(formatValue), 3)} directly to ${event.dest} at ${formatTime(event.at)}, in ${formatType(event.body.type)}.`,
    )
  const left = direct.length - shown.length
  return left > 0 ? [`${pluralize(left, 'earlier message')} left out.`, ...shown] : shown
}

function byAnswer(one: Count, two: Count): number {
  return one.answeredId - two.answeredId
}
