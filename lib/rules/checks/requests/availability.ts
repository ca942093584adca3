import { formatTime } from '../../../common/format.ts'
import { getTimerStartMs } from '../../../simulator/trace/start-times.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import {
  couldReply,
  describeError,
  explainUnmatchedReply,
  findLateReply,
  hasExpectedType,
  type ReplySchemas,
} from './replies.ts'

/** Requires a valid reply within `withinMs` to every request made during a partition. */
export function checkAvailability(run: Run, schemas: ReplySchemas, withinMs: number): Finding {
  const { end } = run.trace
  for (const operation of run.index.operations) {
    const { node, request, invokedAt, reply } = operation
    const schema = Object.hasOwn(schemas, request.type) ? schemas[request.type] : undefined
    const partition = run.partitionAt(invokedAt)
    if (schema === undefined || partition === undefined) continue
    const deadline = getTimerStartMs(run.plan, node, invokedAt) + withinMs
    if (reply !== undefined && hasExpectedType(schema, reply.body) && reply.at <= deadline) continue
    // A missing reply proves nothing if the run was stopped early or the node was down.
    const wasStoppedEarly = end.kind !== 'finished' && end.at < deadline
    if (reply === undefined && (wasStoppedEarly || !couldReply(run, operation))) continue
    if (operation.unmatchedReply !== undefined) return explainUnmatchedReply(operation)
    const { reason, outcome } = classifyReply(operation, deadline)
    const start = run
      .events('partition')
      .find(({ name, at }) => name === partition.name && at === partition.from)
    return fail({
      reason,
      message: `A node should reply to "${request.type}" within ${formatTime(withinMs)}, even during a partition. ${node} ${outcome}`,
      // As in the protocol check, which would otherwise seem to fail first.
      at: invokedAt,
      steps: [
        start && step.fault(start),
        step.requested(operation),
        ...explainWait(run, operation),
        step.replied(operation),
      ],
    })
  }
  return holds
}

function classifyReply(operation: Operation, deadline: number): { reason: string; outcome: string } {
  // A reply counts even if it came after the client timed out.
  const reply = operation.reply ?? findLateReply(operation)?.event
  if (reply === undefined) return { reason: 'no-reply', outcome: 'never replied.' }
  const { at, body } = reply
  if (body.type === 'error') return { reason: 'error-reply', outcome: `replied with ${describeError(body)}` }
  if (at <= deadline) return { reason: 'wrong-reply-type', outcome: `replied with "${body.type}".` }
  return { reason: 'late-reply', outcome: `took ${formatTime(at - operation.invokedAt)}.` }
}

/** A message that the request's handler sent, preferably a dropped one, and the delivery that unblocked the reply. */
function explainWait(run: Run, { node, client, sent }: Operation): Step[] {
  const sends = run.messages({ from: node }).filter(({ event }) => event.cause === sent.deliveries[0]?.id)
  const awaited = sends.find(({ drops }) => drops.some(({ reason }) => reason === 'partition')) ?? sends[0]
  if (awaited === undefined) return []
  const steps = [step.cause(step.sent(awaited))]
  const trigger = run.trace.events[sent.reply?.event.cause ?? -1]
  if (trigger?.kind === 'deliver' && trigger.src !== client)
    steps.push(step.event(trigger, `${node} finally received a message from ${trigger.src}.`))
  return steps
}
