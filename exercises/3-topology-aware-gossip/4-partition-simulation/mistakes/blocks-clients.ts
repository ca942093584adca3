import { formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { isClient } from '#trace'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const blocksClients: Mistake = {
  slug: 'blocks-clients',
  title: 'Clients are blocked too',
  cause:
    'The node rejects clients during a partition. Either its filter accepts only known peers, or a handler returns an error.',
  fix: 'Reject a message only if its sender is on the blocklist. A partitioned node must keep serving clients.',
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const { client, node, request, sent, reply } of run.index.operations) {
      const [arrival] = sent.deliveries
      if (arrival === undefined || !isClient(client)) continue
      const list = [...blocklists.at(node, arrival.id).definitely]
      if (list.length === 0) continue
      const prefix = `While blocking ${formatList(list)}, ${node} received "${request.type}" from ${client} at ${formatTime(arrival.at)}`
      if (sent.drops.some(({ reason }) => reason === 'filter'))
        return `${prefix}. Its node.filter rejected the request, so ${client} got no reply.`
      if (reply?.body.type === 'error' && succeedsWhenUnblocked(run, request.type))
        return `${prefix} and returned error ${formatValue(reply.body.code)}. The same request type succeeded when no peer was blocked.`
    }
    return undefined
  },
}

function succeedsWhenUnblocked(run: Run, type: string): boolean {
  const blocklists = getBlocklists(run)
  return run.index.operations.some(
    ({ node, request, sent, reply }) =>
      request.type === type &&
      reply?.body.type === `${type}_ok` &&
      blocklists.at(node, sent.deliveries[0]?.id ?? 0).possibly.size === 0,
  )
}
