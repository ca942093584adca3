import { type Finding, formatTime, formatValue, holds, type Run, type SetWorkload } from '#checks'
import { isClient, type Value, valueKey } from '#trace'

/** A node shows a value from the moment a client's request or another node's batch brings it there. */
export function showsAtOnce({ trace, index }: Run, { write, field, read }: SetWorkload): Finding {
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest)) continue
    const body = index.sent[event.message]?.event.body
    const values = body?.type === write ? [body[field]] : body?.type === 'batch' ? body.messages : []
    if (!Array.isArray(values)) continue
    for (const value of values as Value[]) {
      const learned = index.replicaState.get(valueKey(value))?.learned.get(event.dest)
      // Never shown at all is lost, and told as such.
      if (learned === undefined || learned.at <= event.at) continue
      const from = isClient(event.src) ? `${event.src}'s "${write}"` : `a batch from ${event.src}`
      return {
        kind: 'fails',
        at: event.at,
        message: `At ${formatTime(event.at)} ${event.dest} received ${formatValue(value)} in ${from}. Its "${read}" should show the value from then on, buffered or not; it did from ${formatTime(learned.at)} on.`,
      }
    }
  }
  return holds
}
