import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, formatTime, formatType, formatValue } from '../format.ts'
import { activePartitionAt, findPartitions, type PartitionInterval } from '../network/partitions.ts'
import type { Run } from '../run.ts'
import { couldReply, findLateReply, hasExpectedType, type ReplySchemas } from './replies.ts'

/** While a partition stands every request, on whichever side, is answered as documented and in time. */
export function checkAvailability(run: Run, shapes: ReplySchemas, withinMs: number): Finding {
  const cuts = findPartitions(run)
  const { end } = run.trace
  for (const operation of run.index.operations) {
    const { request, invokedAt, reply } = operation
    const shape = Object.hasOwn(shapes, request.type) ? shapes[request.type] : undefined
    const cut = activePartitionAt(cuts, invokedAt)
    if (shape === undefined || cut === undefined) continue
    const due = invokedAt + withinMs
    if (reply !== undefined && hasExpectedType(shape, reply.body) && reply.at <= due) continue
    // A run that was cut off, or a node that was down, says nothing about an answer still to come.
    if (reply === undefined && ((end.kind !== 'finished' && end.at < due) || !couldReply(run, operation)))
      continue
    return {
      kind: 'fails',
      at: invokedAt,
      message: `${standing(cut)}, ${operation.client} sent ${operation.node} ${formatType(request.type)} at ${formatTime(invokedAt)}. A node should go on answering, within ${formatTime(withinMs)}. ${outcome(operation)}`,
      chain: whatItWaitedFor(run, operation),
    }
  }
  return holds
}

/** The answer, whether or not the client still waited. */
export function findEventualReply(operation: Operation) {
  const late = operation.reply ?? findLateReply(operation)?.event
  return late === undefined ? undefined : { at: late.at, body: late.body }
}

function standing({ name, from, to }: PartitionInterval): string {
  const until = Number.isFinite(to)
    ? `from ${formatTime(from)} to ${formatTime(to)}`
    : `from ${formatTime(from)} on`
  return `While the partition "${name}" stood, ${until}`
}

function outcome(operation: Operation): string {
  const { node } = operation
  const answer = findEventualReply(operation)
  if (answer === undefined) return `${node} did not answer at all.`
  const { type, code, text } = answer.body
  if (type !== 'error') return `${node} answered only at ${formatTime(answer.at)}.`
  const said = typeof text === 'string' ? `: ${text.replace(/\.?$/, '.')}` : '.'
  return `At ${formatTime(answer.at)} ${node} answered error ${formatValue(code)}${said}`
}

/** What the node sent because of the request, what became of it, and what it answered on. */
function whatItWaitedFor(run: Run, operation: Operation): string[] {
  const { node, sent, request } = operation
  const [arrival] = sent.deliveries
  const asked = run.index.serverMessages.filter(
    ({ event }) => event.src === node && event.cause === arrival?.id,
  )
  const answer = findEventualReply(operation)
  if (asked.length === 0) {
    return answer === undefined
      ? [`${node} received the request, and its handler of "${request.type}" answered nothing.`]
      : []
  }
  const cutOff = asked.filter(({ drops }) => drops.some(({ reason }) => reason === 'cut'))
  const recipients = (messages: typeof asked) =>
    formatList([...new Set(messages.map(({ event }) => event.dest))])
  const chain = [
    `On receiving it ${node} sent ${recipients(asked)} ${formatType(asked[0]?.event.body.type)}${cutOff.length === 0 ? '.' : `; the partition dropped what it sent to ${recipients(cutOff)}.`}`,
  ]
  const reply = run.index.sent.find(
    ({ event }) => event.src === node && event.dest === operation.client && event.at === answer?.at,
  )
  const trigger = run.trace.events[reply?.event.cause ?? -1]
  if (trigger?.kind === 'deliver' && trigger.src !== operation.client) {
    chain.push(`It answered when a message from ${trigger.src} arrived, at ${formatTime(trigger.at)}.`)
  }
  return chain
}
