import { cite, formatList, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue } from '#trace'

export const forwardsToAllNodes: Mistake = {
  slug: 'forwards-to-all-nodes',
  title: 'The topology is ignored',
  cause: 'The node sends to every node in the cluster instead of only its neighbors.',
  fix: 'Save this node\'s own entry from the "topology" request, and send only to the nodes that it lists.',
  *evidence({ trace, index }) {
    const { topology = {}, nodes } = trace.plan
    if (nodes.length < minNodes) return
    for (const { request, node, client, invokedAt } of index.operations) {
      const value = request[workload.valueField]
      if (request.type !== workload.writeType || (typeof value !== 'number' && typeof value !== 'string'))
        continue
      const neighbors = nodes.filter((other) => topology[node]?.includes(other))
      const sends = index.serverMessages.filter(
        ({ event }) => event.src === node && containsValue(event.body, value),
      )
      const recipients = new Set(sends.map(({ event }) => event.dest))
      const others = nodes.filter((other) => other !== node)
      if (neighbors.length * 2 > others.length || !others.every((other) => recipients.has(other))) continue
      yield cite(
        [sends.find(({ event }) => !neighbors.includes(event.dest))],
        `${client} broadcast ${formatValue(value)} at ${formatTime(invokedAt)}, and ${node} sent it to all ${others.length} other nodes instead of just ${formatList(neighbors)}.`,
      )
    }
  },
}

/** In a smaller cluster, a miscalculated neighbor list could include every node by coincidence. */
const minNodes = 10
