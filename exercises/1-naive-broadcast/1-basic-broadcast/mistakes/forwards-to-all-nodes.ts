import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue } from '#trace'

export const forwardsToAllNodes: Mistake = {
  slug: 'forwards-to-all-nodes',
  title: 'The topology is ignored',
  cause:
    'The node sends to every node of the cluster (node.peers or node.nodeIds) and not to the neighbours it was given.',
  fix: 'Keep topology[node.id] when the "topology" request comes, and send to those nodes only.',
  /** A node that had a value from a client sent it to every other node, most of them not its neighbours. */
  evidence({ trace, index }) {
    const { topology = {}, nodes } = trace.plan
    if (nodes.length < leastNodes) return undefined
    for (const { request, node, client, invokedAt } of index.operations) {
      const value = request[workload.field]
      if (request.type !== workload.write || (typeof value !== 'number' && typeof value !== 'string'))
        continue
      const neighbours = nodes.filter((other) => topology[node]?.includes(other))
      const told = new Set(
        index.serverMessages.flatMap(({ event }) =>
          event.src === node && containsValue(event.body, value) ? [event.dest] : [],
        ),
      )
      const others = nodes.filter((other) => other !== node)
      if (neighbours.length * 2 > others.length || !others.every((other) => told.has(other))) continue
      return `${client} sent ${node} ${formatValue(value)} at ${formatTime(invokedAt)}, and ${node} sent it to all ${others.length} other nodes. Its neighbours are ${formatList(neighbours)} alone.`
    }
    return undefined
  },
}

/** With fewer, a wrong idea of who the neighbours are may come to everybody by chance. */
const leastNodes = 10
