import {
  type Finding,
  fail,
  findGossipRounds,
  formatList,
  formatNumber,
  formatOccurrences,
  type GossipRound,
  getSelectedPeers,
  holds,
  pluralize,
  type Run,
  step,
} from '#checks'
import { chiSquareCriticalValue, chiSquareTail, pearsonChiSquare, sum } from '#statistics'

/** Histograms with a lower expected count per bin are too sparse for a χ² test. */
const minExpectedCount = 2

/** How often each position in the neighbor list was selected, and the rounds that were counted. */
export type Histogram = { counts: number[]; total: number; rounds: GossipRound[] }

/** A half-open interval, in simulated ms. */
export type TimeWindow = { from: number; to: number }

/** One histogram per node. */
export function countBySender(run: Run, window: TimeWindow): Histogram[] {
  const byNode = new Map<string, GossipRound[]>(run.trace.plan.nodes.map((node) => [node, []]))
  for (const round of findGossipRounds(run)) if (isWithin(round, window)) byNode.get(round.node)?.push(round)
  return [...byNode.values()].map((rounds) => buildHistogram(run, rounds))
}

/** One histogram for all nodes' first rounds, one for their second, and so on. Counts only nodes of maximum degree. */
export function countByRound(run: Run, window: TimeWindow): Histogram[] {
  const maxDegree = Math.max(0, ...run.trace.plan.nodes.map((node) => getNeighbors(run, node).length))
  const roundCounts = new Map<string, number>()
  const groups: GossipRound[][] = []
  for (const round of findGossipRounds(run)) {
    if (getNeighbors(run, round.node).length < maxDegree) continue
    const index = roundCounts.get(round.node) ?? 0
    roundCounts.set(round.node, index + 1)
    if (!isWithin(round, window)) continue
    groups[index] ??= []
    groups[index].push(round)
  }
  // Rounds outside the window leave holes in the array, which flatMap skips.
  return groups.flatMap((rounds) => buildHistogram(run, rounds))
}

/** Pools all rounds, which reveals a shared bias that is too small to detect in any one node. */
export function countPooled(run: Run, window: TimeWindow): Histogram {
  const rounds = countByRound(run, window).flatMap(({ rounds }) => rounds)
  return buildHistogram(run, rounds)
}

/**
 * Pearson's χ² test against a uniform distribution, summed over the histograms. It's one-sided, because being more
 * uniform than random (dealing from a shuffled deck, say) is fine.
 *
 * The p-value is conservative. With an expected count m of 2 to 4 per bin, the far tail is about five times heavier than
 * χ²'s (the third cumulant is 8 + 22/m instead of 8). But sampling k of d peers without replacement scales the mean by
 * (d − k)/(d − 1), which more than compensates: for d = 49 and 2,400 degrees of freedom, it drops by 0.7 (k = 2) or
 * 1.4 (k = 3) standard deviations. peer-choice.test.ts measures the false positive rate.
 */
export function testUniformity(histograms: Histogram[]) {
  const tested = histograms.filter(
    ({ counts, total }) => counts.length > 1 && total >= minExpectedCount * counts.length,
  )
  const statistic = sum(tested.map(chiSquare))
  const degreesOfFreedom = sum(tested.map(({ counts }) => counts.length - 1))
  const p = degreesOfFreedom === 0 ? 1 : chiSquareTail(statistic, degreesOfFreedom)
  return { statistic, degreesOfFreedom, p, tested }
}

export function checkUniformPeers(run: Run, window: TimeWindow, alpha: number): Finding {
  return checkUniformity(countBySender(run, window), alpha, {
    reason: 'biased-peers',
    summary: "Nodes don't select their neighbors uniformly.",
    describe: (histogram, node) => `${node} ${describeCounts(histogram, getNeighbors(run, node))}`,
  })
}

export function checkUniformPositions(run: Run, window: TimeWindow, alpha: number): Finding {
  return checkUniformity([countPooled(run, window)], alpha, {
    reason: 'biased-positions',
    summary: 'Nodes favor some positions in their neighbor lists.',
    describe: (histogram) => `Together, the nodes ${describeCounts(histogram)}`,
  })
}

/** Catches round-robin selection and RNGs that have the same seed on every node. */
export function checkIndependentPeers(run: Run, window: TimeWindow, alpha: number): Finding {
  return checkUniformity(countByRound(run, window), alpha, {
    reason: 'correlated-peers',
    summary: 'Nodes should select peers independently, but they pick the same list positions in each round.',
    describe: (histogram) => `In this round, the nodes ${describeCounts(histogram)}`,
  })
}

type FailureFormat = { reason: string; summary: string; describe(worst: Histogram, node: string): string }

function checkUniformity(histograms: Histogram[], alpha: number, format: FailureFormat): Finding {
  const { statistic, degreesOfFreedom, p, tested } = testUniformity(histograms)
  if (p > alpha) return holds
  const [worst] = tested.toSorted((a, b) => chiSquare(b) - chiSquare(a))
  const round = worst?.rounds.at(-1)
  if (worst === undefined || round === undefined) return holds
  const forwards = sum(tested.map(({ total }) => total))
  const criticalValue = Math.round(chiSquareCriticalValue(degreesOfFreedom, alpha))
  return fail({
    reason: format.reason,
    message: `${format.summary} Over ${pluralize(forwards, 'forward')}, χ² is ${formatNumber(Math.round(statistic))}; uniform selection exceeds ${formatNumber(criticalValue)} less than once in ${formatNumber(Math.round(1 / alpha))} runs.`,
    expected: { criticalValue },
    actual: { statistic, counts: worst.counts },
    steps: round.sends.slice(-1).map(({ event }) => step.event(event, format.describe(worst, round.node))),
  })
}

function describeCounts(
  { counts, total }: Histogram,
  labels = counts.map((_, index) => `position ${index + 1}`),
): string {
  const [highest, lowest] = [Math.max(...counts), Math.min(...counts)].map(
    (count) =>
      `${formatList(labels.filter((_, index) => counts[index] === count))} (${formatOccurrences(count)})`,
  )
  return `favored ${highest} over ${lowest}. The expected count is ${formatNumber(total / counts.length)} each.`
}

function buildHistogram(run: Run, rounds: GossipRound[]): Histogram {
  const counts = rounds[0] ? getNeighbors(run, rounds[0].node).map(() => 0) : []
  for (const round of rounds) {
    for (const peer of getSelectedPeers(round)) {
      const position = getNeighbors(run, round.node).indexOf(peer)
      if (position >= 0) counts[position] = (counts[position] ?? 0) + 1
    }
  }
  return { counts, total: sum(counts), rounds }
}

function getNeighbors({ trace }: Run, node: string): string[] {
  return trace.plan.topology?.[node] ?? []
}

function isWithin({ at }: GossipRound, { from, to }: TimeWindow): boolean {
  return at >= from && at < to
}

function chiSquare({ counts, total }: Histogram): number {
  const expected = counts.map(() => total / counts.length)
  return pearsonChiSquare(counts, expected)
}
