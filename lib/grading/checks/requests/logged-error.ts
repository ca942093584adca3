import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { formatTime } from '../format.ts'

/** The line of a stack trace that names the error, or what the workbench notes about a Go node that doesn't answer. */
const trouble = /^[\w.]*(error|exception)\b(:|$)|\bpanic(ked)?\b|a goroutine is blocked/i

/** The first trouble in a node's log while a request waited there: a thread can die and leave its process running. */
export function describeLoggedError(
  { events, end }: Trace,
  { node, sent, timedOutAt = end.at }: Operation,
): string[] {
  const line = events.find(
    (event): event is EventOf<'log'> =>
      event.kind === 'log' &&
      event.node === node &&
      event.id > sent.event.id &&
      event.at <= timedOutAt &&
      trouble.test(event.text),
  )
  return line === undefined ? [] : [`In ${node}'s log at ${formatTime(line.at)}: ${line.text.slice(0, 200)}`]
}
