import { type Finding, fail, formatValue, holds, type Run, type Step, step } from '#checks'
import type { Json } from '#trace'
import { describeReceipt, findWaves, isValue } from './waves.ts'

/** A read must return exactly the values the node has received, once each. Assumes no messages are in flight. */
export function checkReceivedValues(run: Run): Finding {
  const { waves } = findWaves(run)
  for (const operation of run.index.operations) {
    const { request, node, reply, sent } = operation
    const [arrival] = sent.deliveries
    const messages = reply?.body.messages
    if (request.type !== 'read' || arrival === undefined || !Array.isArray(messages)) continue
    const failWith = (reason: string, message: string, value?: Json, receipt?: Step) =>
      fail({
        reason,
        message,
        at: arrival.at,
        value: isValue(value) ? value : undefined,
        steps: [receipt, step.replied(operation)],
      })
    const returned = new Set<Json>(messages)
    const received = waves.filter((wave) => wave.node === node && wave.receipt.id < arrival.id)
    const missing = received.find(({ value }) => !returned.has(value))
    if (missing !== undefined) {
      const message = `${node} received ${formatValue(missing.value)} but left it out of a later read.`
      return failWith('missing-value', message, missing.value, describeReceipt(missing))
    }
    const receivedValues = new Set<Json>(received.map(({ value }) => value))
    const extra = messages.find((value) => !receivedValues.has(value))
    if (extra !== undefined) {
      const message = `${node} returned ${formatValue(extra)}, which it never received as the "message" of a "broadcast" or "gossip".`
      return failWith('phantom-value', message, extra)
    }
    if (returned.size === messages.length) continue
    const duplicate = messages.find((value, index) => messages.indexOf(value) !== index)
    const message = `${node} returned ${formatValue(duplicate)} more than once. A read should list each value once.`
    return failWith('duplicate-value', message, duplicate)
  }
  return holds
}
