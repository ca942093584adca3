import { type Comparison, type ComparisonMetric, createHalvesFault } from '#demos'
import { buildPeriodicPlan, createRng, evenlySpacedTimes, nodeIds, pickRandom } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { contract, observe } from '../../5-beyond-the-track/4-last-seat/bounds.ts'
import { findBuyRequests, findSales } from '../../5-beyond-the-track/4-last-seat/checks/seats.ts'

const taskDir = 'solutions/5-beyond-the-track/4-last-seat'
const nodes = nodeIds(5)
const seats = 50
const buyers = { from: 100, to: 14_000, everyMs: 100 }
const partition = { from: 1000, to: 10_000 }

function buildPlan(seed: number, faults: Fault[] = []): PlanDraft {
  const rng = createRng(seed, 'seats')
  const openRequests = nodes.map((node) => ({ at: 0, node, body: { type: 'open', seats } }))
  const buyRequests = evenlySpacedTimes(buyers).map((at) => ({
    at,
    node: pickRandom(rng, nodes),
    body: { type: 'buy' },
  }))
  return buildPeriodicPlan(nodes, [...openRequests, ...buyRequests], {
    contract,
    observe,
    faults,
    until: buyers.to + 1500,
  })
}

const oversold: ComparisonMetric = {
  id: 'soldTooMany',
  heading: 'oversold',
  unit: 'count',
  winnerLabel: 'never oversold',
  measure: (run) => Math.max(0, findSales(run).length - seats),
}

const sold: ComparisonMetric = {
  id: 'sold',
  heading: 'sold',
  unit: 'count',
  measure: (run) => findSales(run).length,
}

const rejectedEarly: ComparisonMetric = {
  id: 'refusedInVain',
  heading: 'rejected early',
  unit: 'count',
  winnerLabel: 'fewest rejections before selling out',
  measure(run) {
    const soldOutAt = findSales(run)[seats - 1]?.repliedAt ?? Number.POSITIVE_INFINITY
    return findBuyRequests(run).filter(
      ({ outcome, repliedAt }) => outcome === 'rejected' && repliedAt < soldOutAt,
    ).length
  },
}

const meanWait: ComparisonMetric = {
  id: 'meanWaitMs',
  heading: 'mean wait',
  unit: 'ms',
  winnerLabel: 'shortest wait',
  measure(run) {
    const waits = findSales(run).map(({ invokedAt, repliedAt }) => repliedAt - invokedAt)
    return waits.length === 0 ? undefined : waits.reduce((sum, ms) => sum + ms, 0) / waits.length
  },
}

const metrics = [sold, oversold, rejectedEarly, meanWait]

const comparison: Comparison = {
  slug: 'seats',
  title: 'Merged set, majority, escrow',
  question: `How can ${nodes.length} nodes sell ${seats} seats without overselling? A buyer arrives at a random node every ${buyers.everyMs} ms.`,
  contenders: [
    {
      name: 'set',
      program: `${taskDir}/mistakes/sells-the-whole.ts`,
      description: 'replicates sales as a set and sells until its local copy is sold out',
    },
    {
      name: 'majority',
      program: `${taskDir}/references/majority.ts`,
      description: 'needs majority approval for each sale',
    },
    {
      name: 'escrow',
      program: `${taskDir}/solution.ts`,
      description: 'sells its own share and requests more from peers when it runs out',
    },
  ],
  trials: [
    { name: 'whole', title: 'No faults.', plan: (seed) => buildPlan(seed), metrics },
    {
      name: 'cut',
      title: `Two nodes are partitioned from the other three from ${partition.from / 1000} to ${partition.to / 1000} s.`,
      plan: (seed) => buildPlan(seed, [createHalvesFault(nodes, partition)]),
      metrics,
      chart: {
        caption: 'seats sold',
        limit: seats,
        incrementTimes: (run) => findSales(run).map(({ repliedAt }) => repliedAt),
      },
    },
  ],
}

export default comparison
