import {
  type Finding,
  fail,
  formatTime,
  formatValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type Step,
  step,
} from '#checks'
import { type AckWait, ackTimeoutMs, getTreeTraffic } from './ack-waits.ts'
import { findFailures } from './outages.ts'

/** While all nodes are healthy, every tree send must be acked before its timeout. */
export function checkAcksInTime(run: Run): Finding {
  const { waits } = getTreeTraffic(run)
  const failures = findFailures(run)
  const faultFreeWaits = waits.filter(
    ({ send, timeoutAt }) =>
      timeoutAt < runEndTime(run) && !failures.some(({ from, to }) => from <= timeoutAt && to > send.at),
  )
  if (faultFreeWaits.length === 0)
    return { kind: 'skipped', skipReason: 'Not checked: no value was sent along the tree.' }
  const overdue = faultFreeWaits.filter(({ ack, timeoutAt }) => ack === undefined || ack.at > timeoutAt)
  const [first] = overdue
  if (first === undefined) return holds
  const { node, neighbor, value, send, ack, timeoutAt } = first
  return fail({
    reason: ack === undefined ? 'missing-ack' : 'late-ack',
    message: `${neighbor} didn't ack ${formatValue(value)} within ${formatTime(ackTimeoutMs)}, although no node failed. The run had ${pluralize(overdue.length, 'missing or late ack')}.`,
    at: timeoutAt,
    value,
    steps: [
      step.event(send, `${node} sent ${formatValue(value)} along the tree to ${neighbor}.`, value),
      ...explainAck(run, first),
    ],
  })
}

function explainAck({ index }: Run, { node, neighbor, value, send, arrival, ack }: AckWait): Step[] {
  if (arrival === undefined) return [step.note(send.at, 'The message never arrived.')]
  const lateAck = ack && index.sent[ack.message]
  if (lateAck) return [step.cause(step.sent(lateAck)), step.received(lateAck)]
  // The neighbor's next ack may show a wrong field name or value.
  const nextAck = index.serverMessages.find(
    ({ event: { src, dest, id, body } }) =>
      src === neighbor && dest === node && id > arrival.id && body.type === 'broadcast_ack',
  )
  const text = `${neighbor} received it but never sent a "broadcast_ack" with "message": ${formatValue(value)}.`
  const missing = step.missing(arrival.at, text, {
    node: neighbor,
    link: { from: neighbor, to: node },
    value,
  })
  return nextAck ? [missing, step.sent(nextAck)] : [missing]
}
