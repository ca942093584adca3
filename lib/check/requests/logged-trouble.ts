import type { EventOf } from '../../trace/event.ts'
import type { Operation } from '../../trace/facts.ts'
import type { Trace } from '../../trace/trace.ts'
import { time } from '../words.ts'

/** The line of a stack trace that names the error, or what the workbench notes about a Go node that doesn't answer. */
const trouble = /^[\w.]*(error|exception)\b(:|$)|\bpanic(ked)?\b|a goroutine is blocked/i

/** The first trouble in a node's log while a request waited there: a thread can die and leave its process running. */
export function loggedTrouble(
  { events, end }: Trace,
  { node, sent, gaveUpAt = end.at }: Operation,
): string[] {
  const line = events.find(
    (event): event is EventOf<'log'> =>
      event.kind === 'log' &&
      event.node === node &&
      event.id > sent.event.id &&
      event.at <= gaveUpAt &&
      trouble.test(event.text),
  )
  return line === undefined ? [] : [`In ${node}'s log at ${time(line.at)}: ${line.text.slice(0, 200)}`]
}
