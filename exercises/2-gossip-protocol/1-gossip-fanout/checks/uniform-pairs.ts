import { type Finding, fail, formatList, formatNumber, holds, pluralize, type Run, step } from '#checks'
import { chiSquareCriticalValue, chiSquareTail, pearsonChiSquare, sum } from '#statistics'
import { findWaves, getExpectedSize, isValidWave } from './waves.ts'

/** The χ² test is skipped if any pair has a lower expected count. */
const minExpectedCount = 20

/** How often each pair of nodes was selected together, and the expected counts under uniform sampling. */
export type PairCounts = { pairs: string[][]; counts: number[]; expected: number[] }

/** Counts over all valid waves with exactly two targets. */
export function countPairSelections(run: Run): PairCounts {
  const { nodes } = run.trace.plan
  const indexByNode = new Map(nodes.map((node, index) => [node, index]))
  const cell = (a: number, b: number) => Math.min(a, b) * nodes.length + Math.max(a, b)
  const counts = new Array<number>(nodes.length ** 2).fill(0)
  // Wave counts by sender and source. The extra last column is for clients.
  const waves = nodes.map(() => new Array<number>(nodes.length + 1).fill(0))
  for (const wave of findWaves(run).waves) {
    const [a, b] = wave.sends.map(({ event }) => indexByNode.get(event.dest))
    const bySource = waves[indexByNode.get(wave.node) ?? -1]
    if (getExpectedSize(run, wave) !== 2 || !isValidWave(run, wave) || bySource === undefined) continue
    if (a === undefined || b === undefined) continue
    counts[cell(a, b)] = (counts[cell(a, b)] ?? 0) + 1
    const from = wave.from === undefined ? nodes.length : (indexByNode.get(wave.from) ?? nodes.length)
    bySource[from] = (bySource[from] ?? 0) + 1
  }
  const expected = new Array<number>(nodes.length ** 2).fill(0)
  const indexPairs = nodes.flatMap((_, b) => Array.from({ length: b }, (_, a) => [a, b] as const))
  for (const [node, bySource] of waves.entries()) {
    for (const [from, count] of bySource.entries()) {
      const candidates = nodes.length - (from === nodes.length ? 1 : 2)
      const share = count / ((candidates * (candidates - 1)) / 2)
      for (const [a, b] of count === 0 ? [] : indexPairs) {
        if ([a, b].some((index) => index === node || index === from)) continue
        expected[cell(a, b)] = (expected[cell(a, b)] ?? 0) + share
      }
    }
  }
  return {
    pairs: indexPairs.map((pair) => pair.map((index) => nodes[index] ?? '')),
    counts: indexPairs.map(([a, b]) => counts[cell(a, b)] ?? 0),
    expected: indexPairs.map(([a, b]) => expected[cell(a, b)] ?? 0),
  }
}

/**
 * Tests that all pairs of peers are equally likely, which catches taking a contiguous slice of the peer list.
 * Each wave samples one pair, so Pearson's statistic is approximately χ² distributed. The test is one-sided.
 */
export function checkUniformPairs(run: Run, errorRate: number): Finding {
  const { pairs, counts, expected } = countPairSelections(run)
  if (pairs.length < 2 || Math.min(...expected) < minExpectedCount) return holds
  const statistic = pearsonChiSquare(counts, expected)
  const degreesOfFreedom = pairs.length - 1
  if (chiSquareTail(statistic, degreesOfFreedom) > errorRate) return holds
  const maxCount = Math.max(...counts)
  const favorite = counts.indexOf(maxCount)
  const unusedPairs = counts.filter((count) => count === 0).length
  const omitted =
    unusedPairs === 0 ? '' : ` ${unusedPairs} of ${pluralize(pairs.length, 'pair')} never occurred.`
  const bound = chiSquareCriticalValue(degreesOfFreedom, errorRate)
  const lastSend = findWaves(run).waves.findLast(
    ({ sends }) => sends.length === 2 && sends.every(({ event }) => pairs[favorite]?.includes(event.dest)),
  )?.sends[0]
  return fail({
    reason: 'biased-pairs',
    message: `Some pairs of peers are selected together too often: χ² is ${formatNumber(Math.round(statistic))} over ${pluralize(sum(counts), 'wave')}. Uniform sampling exceeds ${formatNumber(Math.round(bound))} less than once in ${formatNumber(Math.round(1 / errorRate))} runs.`,
    expected: bound,
    actual: { statistic, unusedPairs },
    steps: [
      lastSend &&
        step.event(
          lastSend.event,
          `${formatList(pairs[favorite] ?? [])} had been selected together in ${pluralize(maxCount, 'wave')}, instead of about ${formatNumber(Math.round(expected[favorite] ?? 0))}.${omitted}`,
        ),
    ],
  })
}
