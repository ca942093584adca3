import { type Finding, formatTime, formatValue, holds, type Run } from '#checks'
import type { Json, Operation } from '#trace'
import { Blocks } from './blocks.ts'

/** A `partition_status` that was answered: the request's arrival and what the answer says. */
export type Status = {
  operation: Operation
  node: string
  /** When the request came: simulated milliseconds, and the event. */
  at: number
  came: number
  blocked: Json | undefined
  dropped: Json | undefined
}

/** In the order they came. */
export function statusesOf({ index }: Run): Status[] {
  const statuses = index.operations.flatMap((operation): Status[] => {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'partition_status' || reply?.body.type !== 'partition_status_ok') return []
    if (arrival === undefined) return []
    const { blocked, messages_dropped: dropped } = reply.body
    return [{ operation, node, at: arrival.at, came: arrival.id, blocked, dropped }]
  })
  return statuses.sort((a, b) => a.came - b.came)
}

/** Every `partition_status` tells the names of the last order, each once, in any order, and whether there are any. */
export function statusTellsBlocks(run: Run): Finding {
  const blocks = new Blocks(run)
  for (const { operation, node, at, came, blocked } of statusesOf(run)) {
    const lists = blocks.listsAt(node, came)
    const said = Array.isArray(blocked) ? blocked.toSorted() : blocked
    const fits = lists.find((list) => JSON.stringify(list) === JSON.stringify(said))
    const [expected = []] = lists
    const asked = `At ${formatTime(at)} ${operation.client} asked ${node} for its "partition_status"`
    const chain = [lastOrder(blocks, node, came)]
    if (fits === undefined) {
      const message = `${asked}. Its "blocked" should be ${formatValue(expected)}, in any order, and it was ${formatValue(blocked)}.`
      return { kind: 'fails', at, message, chain }
    }
    const isPartitioned = operation.reply?.body.is_partitioned
    if (isPartitioned === fits.length > 0) continue
    const message = `${asked}. "blocked" was ${formatValue(blocked)}, so "is_partitioned" should be ${fits.length > 0}; it was ${formatValue(isPartitioned)}.`
    return { kind: 'fails', at, message, chain }
  }
  return holds
}

function lastOrder(blocks: Blocks, node: string, came: number): string {
  const order = blocks.orderAt(node, came)
  if (order === undefined) return `Nobody had told ${node} to block anyone.`
  const { kind, operation } = order
  const { client, invokedAt, request } = operation
  return kind === 'heal'
    ? `The last order to ${node} was the "heal" of ${client} at ${formatTime(invokedAt)}.`
    : `The last order to ${node} was the "partition" of ${client} at ${formatTime(invokedAt)}, with "blocked": ${formatValue(request.blocked)}.`
}
