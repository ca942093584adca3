import { formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { isClient } from '#trace'
import { Blocks } from '../checks/blocks.ts'

export const blocksClients: Mistake = {
  slug: 'blocks-clients',
  title: 'Clients are blocked too',
  cause:
    'The block refuses clients: the filter lets through only what it knows, or a handler answers an error while the node is cut off.',
  fix: 'Refuse a message only if its sender stands in the list. A node that is cut off serves its clients as ever.',
  /** A client's request that a node refused, by its filter or by an error, while it blocked others. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const { client, node, request, sent, reply } of run.index.operations) {
      const [arrival] = sent.deliveries
      if (arrival === undefined || !isClient(client)) continue
      const list = [...blocks.at(node, arrival.id).sure]
      if (list.length === 0) continue
      const asked = `While it was to block ${formatList(list)}, ${node} got the "${request.type}" of ${client} at ${formatTime(arrival.at)}`
      if (sent.drops.some(({ reason }) => reason === 'filter'))
        return `${asked}. Its own node.filter refused it, so ${client} had no answer.`
      if (reply?.body.type === 'error' && isServedOtherwise(run, blocks, request.type))
        return `${asked} and answered error ${formatValue(reply.body.code)}. While it blocked nobody, such a request was served.`
    }
    return undefined
  },
}

function isServedOtherwise({ index }: Run, blocks: Blocks, type: string): boolean {
  return index.operations.some(
    ({ node, request, sent, reply }) =>
      request.type === type &&
      reply?.body.type === `${type}_ok` &&
      blocks.at(node, sent.deliveries[0]?.id ?? 0).perhaps.size === 0,
  )
}
