import { type Finding, fail, findFirstArrivals, formatValue, holds, pluralize, type Run, step } from '#checks'

type Counts = { tree_deliveries: number; gossip_deliveries: number; total: number }

/** `hybrid_stats` must count stored values by how they first arrived, as of either the request or the reply. */
export function checkHybridStats(run: Run): Finding {
  const byNode = new Map<string, { id: number; at: number; isTree: boolean }[]>()
  for (const { node, learnEvent, via } of findFirstArrivals(run).values()) {
    const arrivals = byNode.get(node) ?? []
    byNode.set(node, arrivals)
    arrivals.push({ id: learnEvent.id, at: learnEvent.at, isTree: via === 'tree' })
  }
  for (const operation of run.index.operations) {
    const { request, reply, node, sent } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'hybrid_stats' || reply?.body.type !== 'hybrid_stats_ok') continue
    if (arrival === undefined) continue
    const arrivals = byNode.get(node) ?? []
    const atRequest = countArrivals(arrivals.filter(({ id }) => id < arrival.id))
    const atReply = countArrivals(arrivals.filter(({ id, at }) => id < arrival.id || at < reply.at))
    const fields = ['tree_deliveries', 'gossip_deliveries', 'total'] as const
    const matches = (counts: Counts) => fields.every((field) => reply.body[field] === counts[field])
    if (matches(atRequest) || matches(atReply)) continue
    const wrongField = fields.find((field) => reply.body[field] !== atRequest[field]) ?? 'total'
    return fail({
      reason: 'wrong-hybrid-stats',
      message: `${node}'s "hybrid_stats" had ${wrongField}: ${formatValue(reply.body[wrongField])}, expected ${atRequest[wrongField]}.`,
      at: arrival.at,
      expected: { [wrongField]: atRequest[wrongField] },
      actual: reply.body[wrongField],
      steps: [
        step.note(
          arrival.at,
          `${node} had ${pluralize(atRequest.total, 'value')}: ${atRequest.tree_deliveries} first arrived via the tree or from clients, and ${atRequest.gossip_deliveries} via gossip.`,
        ),
        step.replied(operation),
      ],
    })
  }
  return holds
}

function countArrivals(arrivals: { isTree: boolean }[]): Counts {
  const tree = arrivals.filter(({ isTree }) => isTree).length
  return { tree_deliveries: tree, gossip_deliveries: arrivals.length - tree, total: arrivals.length }
}
