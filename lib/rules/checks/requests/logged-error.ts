import { abbreviateLine } from '../../../common/abbreviate.ts'
import { sanitizeLog } from '../../../common/sanitize.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Step, step } from '../steps.ts'

/** Matches the error line of a stack trace or a panic. */
const errorPattern = /^[\w.]*(error|exception)\b(:|$)|\bpanic(ked)?\b/i

/** The first error that a node logged while a request was pending. A thread can die without ending its process. */
export function describeLoggedError(
  { events, end }: Trace,
  { node, sent, timedOutAt = end.at }: Operation,
): Step[] {
  const line = events.find(
    (event): event is EventOf<'log'> =>
      event.kind === 'log' &&
      event.node === node &&
      event.id > sent.event.id &&
      event.at <= timedOutAt &&
      errorPattern.test(event.text),
  )
  return line === undefined
    ? []
    : [step.event(line, `${node} logged: ${abbreviateLine(sanitizeLog(line.text), 200)}`)]
}
