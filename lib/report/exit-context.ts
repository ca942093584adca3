import { abbreviateLine } from '../common/abbreviate.ts'
import { formatOccurrences, formatTime, formatValue, pluralize } from '../common/format.ts'
import { sanitizeLog } from '../common/sanitize.ts'
import { withoutIds } from '../simulator/protocol/message.ts'
import { failedInit, isProtocolViolation } from '../simulator/protocol/parse-line.ts'
import { getHandlerLabel, isGoLoop } from '../simulator/trace/event.ts'
import type { LoggedStackTrace, RepeatedMessage, Trace } from '../simulator/trace/trace.ts'

/** Context that a stack trace doesn't show: the message being handled, a lack of peers, a restart, or a loop's log. */
export function describeExitContext(trace: Trace): string[] {
  const { events, end } = trace
  if (trace.messageLoop?.length) return [describeMessageLoop(trace.messageLoop)]
  if (!('node' in end) || end.node === '') return []
  const { node } = end
  const start = events.findLast((event) => event.kind === 'start' && event.node === node)
  const sends = new Map(
    events.flatMap((event) => (event.kind === 'send' && event.dest === node ? [[event.message, event]] : [])),
  )
  const received = events.slice(start?.id).flatMap((event) => {
    const send = event.kind === 'deliver' && sends.get(event.message)
    return send ? { ...send, at: event.at } : []
  })
  const handled = received.findLast(({ body }) => end.while === getHandlerLabel(body.type))
  const last = received.at(-1)
  const notes: string[] = []
  if (handled) notes.push(`It was handling ${formatValue(handled.body)} from ${handled.src}.`)
  else if (last && isProtocolViolation(end.while) && end.while !== failedInit)
    notes.push(
      `The last message it got was ${formatValue(last.body)} from ${last.src}, at ${formatTime(last.at)}.`,
    )
  if (isGoLoop(end)) notes.push(`The cluster had ${pluralize(trace.plan.nodes.length, 'node')}.`)
  if (end.kind === 'stuck') notes.push(...describeMissingPeers(trace))
  if (start?.kind === 'start' && start.isRestart)
    notes.push(`${node} restarted at ${formatTime(start.at)} with empty state.`)
  return [...notes, ...describeLoopLog(trace)]
}

/**
 * A loop that draws peers until it has enough never ends without any, and a hang's report has no values to show that.
 * Says nothing if shrinking removed the peers, because the program also hangs with them.
 */
function describeMissingPeers({ plan, end }: Trace): string[] {
  const { nodes, topology, shrunkFrom } = plan
  if (!('node' in end) || end.node === '' || (shrunkFrom?.nodes ?? 0) > nodes.length) return []
  if (nodes.length === 1) return [`${end.node} is alone in this run: it has no peers.`]
  return topology?.[end.node]?.length === 0 ? [`${end.node} has no neighbors in this topology.`] : []
}

/** What a node logged as it got stuck. A retry loop often logs the very error that keeps it going. */
export function describeLoopLog({ events, end }: Trace): string[] {
  const isLoop =
    end.kind === 'stuck' || end.kind === 'out-of-memory' || (end.kind === 'capped' && end.cap === 'log-loop')
  if (!isLoop) return []
  const log = events.findLast(
    // The rest of a stack trace or an object is indented, or is only a bracket.
    (event) =>
      event.kind === 'log' && event.node === end.node && event.at === end.at && /^[^\s}\]]/.test(event.text),
  )
  if (log?.kind !== 'log') return []
  const [line = ''] = sanitizeLog(log.text).split('\n', 1)
  return [`${end.node} logged: ${abbreviateLine(line, 200)}`]
}

export function describeMessageLoop(loop: RepeatedMessage[]): string {
  const { src, dest, body, count } = loop[0] as RepeatedMessage
  const path = [src, ...loop.map((message) => message.dest)].join(' to ')
  return (
    `${src} sent ${formatValue(withoutIds(body))} to ${dest} ${formatOccurrences(count)}. ` +
    `The messages form a loop from ${path}, in which every copy causes another. ` +
    'Look for missing deduplication, or for replies to replies.'
  )
}

export function describeStackTrace({ node, lines }: LoggedStackTrace): string {
  return `${node} logged an error: ${sanitizeLog(lines.join(' | '))}`
}
