import { mean } from '#checks'
import { type Comparison, type ComparisonMetric, createHalvesFault } from '#demos'
import { createRng, evenlySpacedTimes, nodeIds, pickRandom } from '#scenarios'
import type { Fault } from '#trace'
import { findEarlyRejections, findSales } from '../../5-beyond-the-track/4-last-seat/grader/checks.ts'
import { planSale } from '../../5-beyond-the-track/4-last-seat/grader/scenarios.ts'

const taskDir = 'solutions/5-beyond-the-track/4-last-seat'
const nodes = nodeIds(5)
const seats = 50
const buyers = { from: 100, to: 14_000, everyMs: 100 }
const partition = { from: 1000, to: 10_000 }

function buildPlan(seed: number, faults: Fault[] = []) {
  const rng = createRng(seed, 'seats')
  const buys = evenlySpacedTimes(buyers).map((at) => ({
    at,
    node: pickRandom(rng, nodes),
    body: { type: 'buy' },
  }))
  return planSale(seats, buys, { nodes, faults })
}

const oversold: ComparisonMetric = {
  id: 'oversold',
  heading: 'oversold',
  unit: 'count',
  measure: (run) => Math.max(0, findSales(run).length - seats),
}

const sold: ComparisonMetric = {
  id: 'sold',
  heading: 'seats sold',
  unit: 'count',
  measure: (run) => findSales(run).length,
}

const rejectedEarly: ComparisonMetric = {
  id: 'rejectedEarly',
  heading: 'rejected early',
  legend: 'Rejected early: buyers who were turned away while seats remained.',
  unit: 'count',
  measure: (run) => findEarlyRejections(run).length,
}

const meanWait: ComparisonMetric = {
  id: 'meanWaitMs',
  heading: 'mean wait',
  legend: 'Mean wait: from request to reply, for the buyers who got a seat.',
  unit: 'ms',
  measure(run) {
    const waits = findSales(run).map(({ invokedAt, repliedAt }) => repliedAt - invokedAt)
    return waits.length === 0 ? null : mean(waits)
  },
}

const metrics = [sold, oversold, rejectedEarly, meanWait]

const comparison: Comparison = {
  slug: 'seats',
  title: 'G-Counter, majority, escrow',
  question:
    `How can ${nodes.length} nodes sell ${seats} seats without overselling? ` +
    `A buyer arrives at a random node every ${buyers.everyMs} ms, and latency is 5 to 20 ms.`,
  contenders: [
    {
      name: 'G-Counter',
      program: `${taskDir}/mistakes/sells-full-inventory.ts`,
      description: 'gossips a count per node every 50 ms, and sells until the sum reaches the limit',
      chooseWhen: 'you can make up for overselling, as an airline does',
      price: "it doesn't enforce the limit",
    },
    {
      name: 'majority',
      program: `${taskDir}/references/majority.ts`,
      description: 'needs majority approval for each sale',
      chooseWhen: "the limit is strict, and can't be divided among the nodes",
      price: "every buyer waits, and the smaller side of a partition can't sell",
    },
    {
      name: 'escrow',
      program: `${taskDir}/solution.ts`,
      description: 'sells its own share and requests more from peers when it runs out',
      chooseWhen: 'the limit is strict, and both sides of a partition must keep selling',
      price: 'a node can reject buyers while others still have seats',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: 'No faults.',
      explanation:
        'The majority design waits for other nodes before every sale, ' +
        'and escrow only when a node has used up its share. ' +
        "The G-Counter never waits, so it's safe only if each node hears of the last sale before its next buyer " +
        'arrives.',
      plan: (seed) => buildPlan(seed),
      metrics,
    },
    {
      name: 'partition',
      title: `Two nodes are partitioned from the other three from ${partition.from / 1000} to ${partition.to / 1000} s.`,
      explanation:
        'With the G-Counter, both sides sell the same remaining seats. ' +
        'The majority design can sell only on the larger side, while escrow sells on both, ' +
        'until a side has used up its share.',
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
