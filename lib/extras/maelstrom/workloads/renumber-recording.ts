import type { CodeRecording, RecordedCall } from '../../../runtime/program/code-recording.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'

/** Makes the recording of a test refer to `shown`, in which the events from `inferPropagation` have shifted the IDs. */
export function renumberRecording(recording: CodeRecording, shown: Trace): CodeRecording {
  if (recording.kind !== 'recorded') return recording
  const ids = shown.events.filter(({ kind }) => kind !== 'learn' && kind !== 'forget').map(({ id }) => id)
  const toShownId = (id: number): number => ids[id] ?? shown.events.length
  // A goroutine shares its call with the list, and calls are compared by identity.
  const renumbered = new Map<RecordedCall, RecordedCall>()
  const renumber = (call: RecordedCall): RecordedCall =>
    renumbered.getOrInsertComputed(call, ({ eventId, sends }) => ({
      ...call,
      ...(eventId !== undefined && { eventId: toShownId(eventId) }),
      sends: sends.map((send) => ({ ...send, eventId: toShownId(send.eventId) })),
    }))
  const { calls, goroutines } = recording
  const waiting = (goroutines?.waiting ?? []).map(({ lockedBy, ...goroutine }) => ({
    ...goroutine,
    ...(lockedBy && { lockedBy: { ...lockedBy, call: renumber(lockedBy.call) } }),
  }))
  return {
    ...recording,
    calls: calls.map(renumber),
    ...(goroutines && { goroutines: { ...goroutines, waiting } }),
  }
}
