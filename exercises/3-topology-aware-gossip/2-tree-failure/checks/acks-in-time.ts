import {
  type Finding,
  formatTime,
  formatValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type SetWorkload,
} from '#checks'
import { patienceMs, treeTalkOf, type Wait } from './ack-waits.ts'
import { failuresOf } from './outages.ts'

/** While no node fails, a value that came along the tree is acknowledged to the neighbour it came from in time. */
export function acknowledgesInTime(run: Run, workload: SetWorkload): Finding {
  const { waits } = treeTalkOf(run, workload)
  const failures = failuresOf(run)
  const judged = waits.filter(
    ({ send, due }) => due < runEndTime(run) && !failures.some(({ from, to }) => from <= due && to > send.at),
  )
  if (judged.length === 0) return { kind: 'idle', why: notSent }
  const silent = judged.filter(({ ack, due }) => ack === undefined || ack.at > due)
  const [first] = silent
  if (first === undefined) return holds
  const others = silent.length === 1 ? '' : ` (And ${pluralize(silent.length - 1, 'other time')} likewise.)`
  const { node, neighbour, value, send, ack, due } = first
  const instead =
    ack === undefined
      ? `no "broadcast_ack" with "message": ${formatValue(value)} came back from ${neighbour}`
      : `the "broadcast_ack" came at ${formatTime(ack.at)}`
  return {
    kind: 'fails',
    at: due,
    message: `${node} sent ${formatValue(value)} along the tree to ${neighbour} at ${formatTime(send.at)}, and no node failed. It should have had the acknowledgement by ${formatTime(due)}, ${formatTime(patienceMs)} later; ${instead}.${others}`,
    chain: tellArrival(run, first),
  }
}

function tellArrival({ index }: Run, { node, neighbour, value, arrival }: Wait): string[] {
  if (arrival === undefined) return []
  const arrived = `The value reached ${neighbour} at ${formatTime(arrival.at)}.`
  const later = index.serverMessages.filter(
    ({ event }) => event.src === neighbour && event.dest === node && event.id > arrival.id,
  )
  const acks = later.filter(({ event }) => event.body.type === 'broadcast_ack')
  const [wrong] = acks
  if (later.length === 0) return [arrived, `${neighbour} sent ${node} nothing after that.`]
  if (wrong === undefined) return [arrived, `${neighbour} sent ${node} no "broadcast_ack" after that.`]
  return [
    arrived,
    `The next "broadcast_ack" from ${neighbour} to ${node} was ${formatValue(wrong.event.body)}, at ${formatTime(wrong.event.at)}. It should say "message": ${formatValue(value)}.`,
  ]
}

const notSent = 'Not judged: no value was sent along the tree.'
