import { formatValue, pluralize } from '../../../common/format.ts'
import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { findValueForwards, type ValueForward } from '../values/forwarded-values.ts'
import { findWrites } from '../values/set-workload.ts'

/** A value that a node sent back to the node it came from. */
export type Echo = {
  value: Value
  incoming: EventOf<'send'>
  arrival: EventOf<'deliver'>
  outgoing: EventOf<'send'>
}

/** Fails if a node sends a value back to its sender. */
export function checkNoEchoes(run: Run, workload: SetWorkload): Finding {
  const echoes = findEchoes(run, workload, findValueForwards(run, workload))
  const [first] = echoes
  if (first === undefined) return holds
  const { value, arrival, outgoing } = first
  const { src, dest } = outgoing
  const label = formatValue(value)
  const [write] = findWrites(run, workload).get(value) ?? []
  return fail({
    reason: 'echo',
    message:
      `${src} echoed ${label} to ${dest} (${pluralize(echoes.length, 'echo', 'echoes')} in this run). ` +
      'Never forward a value to its sender, which already has it.',
    value,
    expected: 0,
    actual: echoes.length,
    steps: [
      write && step.requested(write, value),
      step.received({ ...run.messageOf(arrival), deliveries: [arrival] }, value),
      step.cause(step.event(outgoing, `${src} sent ${label} back to ${dest}.`, value)),
      suggestReply(run, first),
    ],
  })
}

/** Only a value's most recent sender counts, because a later delivery is a new reason to forward it. */
export function findEchoes(run: Run, workload: SetWorkload, forwards: ValueForward[]): Echo[] {
  const arrivals = indexArrivals(run, workload, forwards)
  return forwards.flatMap(({ forward: { event: outgoing }, values }) =>
    values.flatMap((value): Echo[] => {
      const queue = arrivals.get(`${outgoing.src} ${valueKey(value)}`) ?? []
      // Forwards are in time order, so an arrival is never needed again once a later one precedes a forward.
      while ((queue.at(-2)?.id ?? Infinity) < outgoing.id) queue.pop()
      const last = queue.at(-1)
      if (last?.src !== outgoing.dest || last.id > outgoing.id) return []
      return [{ value, incoming: run.messageOf(last).event, arrival: last, outgoing }]
    }),
  )
}

/** Deliveries from nodes and clients, latest first, keyed by receiver and value. */
function indexArrivals(
  run: Run,
  workload: SetWorkload,
  forwards: ValueForward[],
): Map<string, EventOf<'deliver'>[]> {
  const arrivals = new Map<string, EventOf<'deliver'>[]>()
  function add({ event, deliveries }: SentMessage, value: Value) {
    arrivals.getOrInsert(`${event.dest} ${valueKey(value)}`, []).push(...deliveries)
  }
  for (const [value, writes] of findWrites(run, workload)) for (const { sent } of writes) add(sent, value)
  for (const { forward, values } of forwards) for (const value of values) add(forward, value)
  for (const list of arrivals.values()) list.sort((a, b) => b.id - a.id)
  return arrivals
}

/** An echo with a different message type is probably meant as an ack, unless that type also spreads values. */
function suggestReply(run: Run, { incoming, outgoing }: Echo): Step | undefined {
  const { type } = outgoing.body
  if (type === incoming.body.type || spreadsValues(run, type)) return undefined
  return step.note(
    outgoing.at,
    `If "${type}" is an ack, make it a reply, which doesn't count as a forward: ` +
      `send the value as an RPC, and reply to it with "${type}". ` +
      `A reply's "in_reply_to" is the request's "msg_id".`,
  )
}

/** Whether any node learned a value from a message of this type. */
function spreadsValues(run: Run, type: string): boolean {
  return [...run.index.replicaState.values()].some(({ learned }) =>
    [...learned.values()].some((learn) => run.triggerOf(learn).body?.type === type),
  )
}
