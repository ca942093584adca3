import { type Finding, fail, formatTime, formatValue, holds, type Run, type SetWorkload, step } from '#checks'
import { isClient, type Value, valueKey } from '#trace'

/** Requires a value to be readable as soon as it arrives, from a client or in a batch. */
export function checkImmediateVisibility(
  { trace, index }: Run,
  { writeType, valueField, readType }: SetWorkload,
): Finding {
  for (const event of trace.events) {
    if (event.kind !== 'deliver' || isClient(event.dest)) continue
    const sent = index.sent[event.message]
    if (sent === undefined) continue
    const { body } = sent.event
    const values = body.type === writeType ? [body[valueField]] : body.type === 'batch' ? body.messages : []
    if (!Array.isArray(values)) continue
    for (const value of values as Value[]) {
      const learned = index.replicaState.get(valueKey(value))?.learned.get(event.dest)
      // `checkNoLostValues` reports values that never become readable.
      if (learned === undefined || learned.at <= event.at) continue
      return fail({
        reason: 'value-visible-late',
        message: `${event.dest}'s "${readType}" omitted ${formatValue(value)} for ${formatTime(learned.at - event.at)} after it arrived. Reads should include buffered values.`,
        at: event.at,
        value,
        steps: [step.received(sent, value), step.stateChanged(learned)],
      })
    }
  }
  return holds
}
