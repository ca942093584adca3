import type { Comparison, ComparisonMetric } from '#demos'
import {
  buildPeriodicPlan,
  createRng,
  evenlySpacedTimes,
  nodeIds,
  partitionInHalf,
  pickRandom,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { contract, observe } from '../../5-beyond-the-track/4-last-seat/bounds.ts'
import { findBuyRequests, findSales } from '../../5-beyond-the-track/4-last-seat/checks/seats.ts'

const task = 'solutions/5-beyond-the-track/4-last-seat'
const nodes = nodeIds(5)
const seats = 50
const buyers = { from: 100, to: 14_000, everyMs: 100 }
const cut = { from: 1000, to: 10_000 }
const halved: Fault = { kind: 'partition', name: 'halves', ...cut, links: partitionInHalf(nodes) }

function plan(seed: number, faults: Fault[] = []): PlanDraft {
  const random = createRng(seed, 'seats')
  const opening = nodes.map((node) => ({ at: 0, node, body: { type: 'open', seats } }))
  const buying = evenlySpacedTimes(buyers).map((at) => ({
    at,
    node: pickRandom(random, nodes),
    body: { type: 'buy' },
  }))
  return buildPeriodicPlan(nodes, [...opening, ...buying], {
    ...{ contract, observe, faults, until: buyers.to + 1500 },
  })
}

const tooMany: ComparisonMetric = {
  id: 'soldTooMany',
  head: 'too many',
  unit: 'count',
  winnerLabel: 'never too many',
  measure: (run) => Math.max(0, findSales(run).length - seats),
}

const sold: ComparisonMetric = {
  id: 'sold',
  head: 'sold',
  unit: 'count',
  measure: (run) => findSales(run).length,
}

/** Who came while seats were left, and got none. */
const inVain: ComparisonMetric = {
  id: 'refusedInVain',
  head: 'refused too soon',
  unit: 'count',
  winnerLabel: 'fewest refused while seats were left',
  measure(run) {
    const last = findSales(run)[seats - 1]?.repliedAt ?? Number.POSITIVE_INFINITY
    return findBuyRequests(run).filter(({ outcome, repliedAt }) => outcome === 'refused' && repliedAt < last)
      .length
  },
}

const wait: ComparisonMetric = {
  id: 'meanWaitMs',
  head: 'mean wait',
  unit: 'ms',
  winnerLabel: 'soonest served',
  measure(run) {
    const waits = findSales(run).map(({ invokedAt, repliedAt }) => repliedAt - invokedAt)
    return waits.length === 0 ? undefined : waits.reduce((sum, one) => sum + one, 0) / waits.length
  },
}

const figures = [sold, tooMany, inVain, wait]

const comparison: Comparison = {
  slug: 'seats',
  title: 'Merged set, majority, escrow',
  question: `How can ${nodes.length} nodes sell ${seats} seats and not one more? A buyer comes every ${buyers.everyMs} ms, to any of them.`,
  contenders: [
    {
      name: 'set',
      program: `${task}/mistakes/sells-the-whole.ts`,
      what: 'sells while it has heard of fewer sales than seats; sales are merged',
    },
    {
      name: 'majority',
      program: `${task}/references/majority.ts`,
      what: 'asks a majority before each sale',
    },
    {
      name: 'escrow',
      program: `${task}/solution.ts`,
      what: 'sells its share, and asks others for some of theirs when it has none left',
    },
  ],
  trials: [
    { name: 'whole', title: 'Nothing goes wrong.', plan: (seed) => plan(seed), metrics: figures },
    {
      name: 'cut',
      title: `Two nodes are cut off from the three others, from ${cut.from / 1000} to ${cut.to / 1000} s.`,
      plan: (seed) => plan(seed, [halved]),
      metrics: figures,
      chart: {
        caption: 'seats sold',
        limit: seats,
        moments: (run) => findSales(run).map(({ repliedAt }) => repliedAt),
      },
    },
  ],
}

export default comparison
