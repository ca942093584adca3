import { type Finding, fail, formatValue, holds, type Run, step } from '#checks'
import type { Json, Operation } from '#trace'
import { type BlockCommand, getBlocklists } from './blocklist-history.ts'

/** A node's reply to `partition_status`. */
export type StatusReply = {
  operation: Operation
  node: string
  /** When the request arrived. */
  at: number
  arrivalId: number
  blocked: Json | undefined
  dropped: Json | undefined
}

/** In order of request arrival. */
export function findStatusReplies({ index }: Run): StatusReply[] {
  const statuses = index.operations.flatMap((operation): StatusReply[] => {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'partition_status' || reply?.body.type !== 'partition_status_ok') return []
    if (arrival === undefined) return []
    const { blocked, messages_dropped: dropped } = reply.body
    return [{ operation, node, at: arrival.at, arrivalId: arrival.id, blocked, dropped }]
  })
  return statuses.sort((a, b) => a.arrivalId - b.arrivalId)
}

/** The replies with a wrong list, each with the commands that the node had acked. Skips nodes with an ack pending. */
export function findWrongLists(run: Run): (StatusReply & { reported: string[]; commands: BlockCommand[] })[] {
  return findStatusReplies(run).flatMap((status) => {
    const { node, arrivalId, blocked } = status
    const commands = getBlocklists(run)
      .commands(node)
      .filter((command) => command.arrivalId < arrivalId)
    if (!Array.isArray(blocked) || commands.some(({ ackId }) => ackId > arrivalId)) return []
    const reported = blocked.map(String).sort()
    return String(reported) === String(commands.at(-1)?.blocklist ?? [])
      ? []
      : { ...status, reported, commands }
  })
}

/** `partition_status` must list the currently blocked peers once each, in any order, and set `is_partitioned` to match. */
export function checkPartitionStatus(run: Run): Finding {
  const blocklists = getBlocklists(run)
  for (const { operation, node, at, arrivalId, blocked } of findStatusReplies(run)) {
    const lists = blocklists.listsAt(node, arrivalId)
    const reported = Array.isArray(blocked) ? blocked.toSorted() : blocked
    const match = lists.find((list) => JSON.stringify(list) === JSON.stringify(reported))
    const [expected = []] = lists
    const command = blocklists.commandAt(node, arrivalId)
    const steps = [
      command
        ? step.requested(command.operation)
        : step.note(at, `${node} hadn't been told to block any peer.`),
      step.replied(operation),
    ]
    if (match === undefined) {
      const message = `${node} reported blocked: ${formatValue(blocked)}, expected ${formatValue(expected)} in any order.`
      return fail({ reason: 'wrong-blocked-list', message, at, expected, actual: blocked, steps })
    }
    const isPartitioned = operation.reply?.body.is_partitioned
    if (isPartitioned === match.length > 0) continue
    const message = `${node} reported is_partitioned: ${formatValue(isPartitioned)} with blocked: ${formatValue(blocked)}, expected ${match.length > 0}.`
    return fail({
      reason: 'wrong-is-partitioned',
      message,
      at,
      expected: match.length > 0,
      actual: isPartitioned,
      steps,
    })
  }
  return holds
}
