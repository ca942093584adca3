import {
  type Finding,
  type FirstArrival,
  fail,
  findFirstArrivals,
  formatType,
  formatValue,
  holds,
  pluralize,
  type Run,
  type Step,
  step,
} from '#checks'

type Counts = { tree_deliveries: number; gossip_deliveries: number; total: number }

/** `hybrid_stats` must count stored values by how they first arrived, as of either the request or the reply. */
export function checkHybridStats(run: Run): Finding {
  const allArrivals = [...findFirstArrivals(run).values()]
  for (const operation of run.index.operations) {
    const { request, reply, node, sent } = operation
    const [arrival] = sent.deliveries
    if (request.type !== 'hybrid_stats' || reply?.body.type !== 'hybrid_stats_ok') continue
    if (arrival === undefined) continue
    const arrivals = allArrivals.filter((candidate) => candidate.node === node)
    const counted = arrivals.filter(({ learnEvent }) => learnEvent.id < arrival.id)
    const atRequest = countArrivals(counted)
    const atReply = countArrivals(
      arrivals.filter(({ learnEvent: { id, at } }) => id < arrival.id || at < reply.at),
    )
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
        ...describeCounted(
          counted.filter(({ via }) => wrongField === 'total' || wrongField === `${via}_deliveries`),
          wrongField,
        ),
        step.note(
          arrival.at,
          `${node} had ${pluralize(atRequest.total, 'value')}: ${atRequest.tree_deliveries} first arrived via the tree or from clients, and ${atRequest.gossip_deliveries} via gossip.`,
        ),
        step.cause(step.replied(operation)),
      ],
    })
  }
  return holds
}

const maxListed = 6

function describeCounted(arrivals: FirstArrival[], field: string): Step[] {
  const steps = arrivals.map(({ node, value, delivery, type }, index) => {
    const text = `${node} first received ${formatValue(value)} from ${delivery.src}, in ${formatType(type)}.`
    return step.event(delivery, `${text} That brings ${field} to ${index + 1}.`, value)
  })
  return steps.slice(-maxListed)
}

function countArrivals(arrivals: FirstArrival[]): Counts {
  const tree = arrivals.filter(({ via }) => via === 'tree').length
  return { tree_deliveries: tree, gossip_deliveries: arrivals.length - tree, total: arrivals.length }
}
