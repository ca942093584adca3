import { formatList, formatValue } from '../../common/format.ts'
import { valueKey } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { isForward, type Operation } from '../../simulator/trace/trace-index.ts'
import type { Violation } from '../checks/finding.ts'
import { findMissingService } from '../checks/network/missing-services.ts'
import type { Run } from '../checks/run.ts'
import type { Difference, OriginalExercise } from './exercise.ts'

const hasReason = (finding: Violation | undefined, ...reasons: string[]) =>
  reasons.includes(finding?.reason ?? '')

/** A difference that explains every failure with one of these reason codes. */
export const createDifference = (id: string, reasons: string[], message: string): Difference => ({
  id,
  explain: (_, finding) => (hasReason(finding, ...reasons) ? message : undefined),
})

export const nodeNumbering: Difference = {
  id: 'node-ids',
  explain({ trace: { plan, end }, index }, finding) {
    const dest = index.sent.at(-1)?.event.dest ?? ''
    const isUnknown = /^n\d+$/.test(dest) && !plan.nodes.includes(dest)
    if (finding !== undefined || end.kind !== 'threw' || !isUnknown) return undefined
    return 'Maelstrom numbers nodes from n0. This task numbers them from n1 and varies the cluster size, so take the IDs from `node_ids` in "init".'
  },
}

export const extraRequests: Difference = {
  id: 'extra-requests',
  explain(run, finding, exercise) {
    const type = findUnansweredRequest(run, finding)?.request.type
    if (type === undefined || exercise.requests.includes(type)) return undefined
    return describeExtraRequests(run.plan, exercise)
  },
}

export function describeExtraRequests({ contract }: Plan, { requests }: OriginalExercise): string {
  const extra = Object.keys(contract).filter((type) => !requests.includes(type))
  return `This task's clients also send ${formatList(extra.map(formatValue))} requests, which your node must handle.`
}

export const noServices: Difference = {
  id: 'no-services',
  explain(run) {
    const service = findMissingService(run)
    return (
      service &&
      `Maelstrom provides services such as ${service}. This task has none, so the nodes must store and replicate the state themselves.`
    )
  },
}

export const renamedReadField: Difference = {
  id: 'read-field',
  explain(run, finding, { readField }) {
    if (readField === undefined || !hasReason(finding, 'missing-field', 'unreadable-state')) return undefined
    const usesOriginal = run
      .requests('read')
      .some(({ reply }) => reply && readField.original in reply.body && !(readField.task in reply.body))
    return usesOriginal ? describeReadField(readField) : undefined
  },
}

export function describeReadField({ original, task }: NonNullable<OriginalExercise['readField']>): string {
  return `Maelstrom expects the state in the \`${original}\` field of "read_ok". This task expects it in \`${task}\`.`
}

export const replyDeadline = createDifference(
  'reply-deadline',
  ['late-reply'],
  'Maelstrom tolerates slow replies and timeouts. This task requires a prompt reply, even during a partition.',
)

const repeatedValues: Difference = {
  id: 'repeated-values',
  explain(run, finding) {
    const writes = run.index.operations.filter(({ request }) => request.type === 'broadcast')
    const isRepeat = (write: Operation) =>
      writes.find(({ request }) => request.message === write.request.message) !== write
    const repeats = writes.filter(isRepeat)
    const unanswered = finding && findUnansweredRequest(run, finding)
    const isCause = hasReason(finding, 'duplicate-value')
      ? repeats.some(({ request }) => request.message === finding?.value)
      : hasReason(finding, 'duplicate-item')
        ? repeats.some(({ invokedAt }) => invokedAt <= (finding?.at ?? 0))
        : unanswered !== undefined && repeats.includes(unanswered)
    return isCause
      ? 'Maelstrom never broadcasts a value twice. In this task clients do, so reply to every request and store each value once.'
      : undefined
  },
}

export const localReads: Difference = {
  id: 'local-reads',
  explain({ trace }, finding) {
    const event = trace.events.find((candidate) => candidate.kind === 'unreadable')
    return hasReason(finding, 'unreadable-state') &&
      (event?.reason === 'side-effect' || event?.reason === 'no-reply')
      ? 'Maelstrom lets a read wait for other nodes. This task reads each node after every event, so "read" must reply at once and send nothing else.'
      : undefined
  },
}

export const periodicGossip: Difference = {
  id: 'periodic-gossip',
  explain(run, finding) {
    if (!hasReason(finding, 'traffic-after-deadline')) return undefined
    // An echo loop also never stops, but it's a bug in any exercise, and no timer drives it.
    const forwards = run.index.serverMessages.filter(isForward)
    const timed = forwards.filter((sent) => run.triggerOf(sent).kind === 'timer')
    return timed.length >= forwards.length / 4
      ? 'The exercise allows periodic gossip. This task is about flooding, so traffic must stop. Grade a gossiping node on task 1.5 instead.'
      : undefined
  },
}

/** Applies only if the acks alone exceed the budget. */
export const oneWayAcks: Difference = {
  id: 'one-way-acks',
  explain({ index }, finding) {
    if (finding?.reason !== 'too-many-forwards') return undefined
    const acks = index.serverMessages.filter(
      (sent) => isForward(sent) && /_ok$|ack/i.test(sent.event.body.type),
    )
    if (acks[0] === undefined || Number(finding.actual) - acks.length > Number(finding.expected))
      return undefined
    return `The exercise has no message budget. Your "${acks[0].event.body.type}" messages lack \`in_reply_to\`, so this task counts them as forwards. Ack only messages that have a \`msg_id\`.`
  },
}

/** A value that reached a new node this recently was probably still spreading when the run ended. */
const spreadingMs = 3000

const convergenceDeadline: Difference = {
  id: 'convergence-deadline',
  explain({ trace, index }, finding) {
    const value = finding?.value
    if (value === undefined || !hasReason(finding, 'value-late', 'value-missing')) return undefined
    const learned = [...(index.replicaState.get(valueKey(value))?.learned.values() ?? [])]
    const isSpreading = learned.length > 1 && learned.some(({ at }) => at > trace.end.at - spreadingMs)
    return hasReason(finding, 'value-late') || isSpreading
      ? 'Maelstrom waits 10 s before its final reads. This task allows less time for a value to spread.'
      : undefined
  },
}

/** What all of our broadcast tasks add to Fly.io's exercises. */
export const broadcastDifferences = [
  nodeNumbering,
  extraRequests,
  repeatedValues,
  localReads,
  convergenceDeadline,
]

/** The request that a reply failure is about, or that the node was handling when it exited. */
function findUnansweredRequest({ trace, index }: Run, finding: Violation | undefined): Operation | undefined {
  const isUnanswered = ({ reply }: Operation) => reply === undefined || reply.body.type === 'error'
  if (finding !== undefined)
    return hasReason(finding, 'no-reply', 'no-reply-to-repeat', 'error-reply', 'wrong-reply-type')
      ? index.operations.find((operation) => operation.invokedAt === finding.at && isUnanswered(operation))
      : undefined
  const { end } = trace
  if (end.kind !== 'threw') return undefined
  const last = trace.events.findLast((event) => event.kind === 'deliver' && event.dest === end.node)
  return index.operations.find(
    (operation) => isUnanswered(operation) && operation.sent.deliveries[0] === last,
  )
}
