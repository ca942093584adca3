import type { Body } from '../../../simulator/protocol/message.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { sanitize } from '../../../ui/format/text.ts'
import type { CliOptions } from '../shared-options.ts'

/** Yields the lines that the --log-* options ask for, in the order of their events. */
export function* renderTestLog(
  { events }: Trace,
  { logStderr, logNetSend, logNetRecv }: CliOptions,
): Generator<string> {
  const bodies = new Map<number, Body>()
  for (const event of events) {
    if (event.kind === 'log' && logStderr) yield `${event.node}: ${sanitize(event.text)}`
    if (event.kind === 'send' && logNetRecv) bodies.set(event.message, event.body)
    if ((event.kind === 'send' && logNetSend) || (event.kind === 'deliver' && logNetRecv)) {
      const { at, kind, message, src, dest } = event
      const json = JSON.stringify({ src, dest, body: kind === 'send' ? event.body : bodies.get(message) })
      yield `${(at / 1000).toFixed(3)} s ${kind === 'send' ? 'send' : 'recv'} ${sanitize(json)}`
    }
  }
}
