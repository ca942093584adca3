import {
  type Finding,
  fail,
  findValuesInBody,
  formatValue,
  getWrittenValues,
  holds,
  type Run,
  step,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { type EventOf, isClient, type Value } from '#trace'
import { createStartLookup } from './outages.ts'

/**
 * A node may store a value only if it has received it as a field or array element since it last started. The other
 * checks can't count values that are encoded in strings.
 */
export function checkValuesUnencoded(run: Run): Finding {
  const values = getWrittenValues(run, workload)
  const findLastStart = createStartLookup(run)
  // The latest delivery of each value to each node.
  const deliveries = new Map<string, Map<Value, EventOf<'deliver'>>>()
  for (const event of run.trace.events) {
    if (event.kind === 'deliver' && !isClient(event.dest)) {
      const body = run.index.sent[event.message]?.event.body
      const byValue = deliveries.get(event.dest) ?? new Map<Value, EventOf<'deliver'>>()
      deliveries.set(event.dest, byValue)
      if (body !== undefined) for (const value of findValuesInBody(body, values)) byValue.set(value, event)
    }
    if (event.kind !== 'learn' || !values.has(event.value)) continue
    const { node, value, at, id, cause } = event
    const lastArrival = deliveries.get(node)?.get(value)
    if (lastArrival !== undefined && lastArrival.id > (findLastStart(node, id)?.id ?? -1)) continue
    const trigger = run.trace.events[cause ?? -1]
    const sent = trigger?.kind === 'deliver' ? run.index.sent[trigger.message] : undefined
    return fail({
      reason: 'encoded-value',
      message: `${node} stored ${formatValue(value)}, but no message it had received contained that value. Send values unencoded, as fields or array elements.`,
      at,
      value,
      steps: [sent && step.cause(step.sent(sent)), step.stateChanged(event)],
    })
  }
  return holds
}
