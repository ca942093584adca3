import { cite, formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const blocksClients: Mistake = {
  slug: 'blocks-clients',
  title: 'Clients are blocked too',
  cause:
    'The node rejects clients during a partition. Either its filter accepts only known peers, or a handler returns an error.',
  fix: 'Reject a message only if its sender is on the blocklist. A partitioned node must keep serving clients.',
  *evidence(run) {
    const blocklists = getBlocklists(run)
    for (const operation of run.index.operations) {
      const { client, node, request, sent, reply } = operation
      const [arrival] = sent.deliveries
      if (arrival === undefined) continue
      const list = [...blocklists.at(node, arrival.id).definitely]
      if (list.length === 0) continue
      const prefix = `While blocking ${formatList(list)}, ${node} received "${request.type}" from ${client} at ${formatTime(arrival.at)}`
      if (sent.drops.some(({ reason }) => reason === 'filter'))
        yield cite([operation], `${prefix}. Its node.filter rejected the request.`)
      // Error 13 means that the handler threw, which is a different bug.
      if (reply?.body.type === 'error' && reply.body.code !== 13 && succeedsWhenUnblocked(run, request.type))
        yield cite(
          [operation],
          `${prefix} and returned error ${formatValue(reply.body.code)}. The same request type succeeded when no peer was blocked.`,
        )
    }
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
