import { type Finding, fail, formatList, formatNumber, holds, pluralize, type Run, step } from '#checks'
import { chiSquareCriticalValue, chiSquareTail, pearsonChiSquare, sum } from '#statistics'
import { findWaves, getExpectedSize, isValidWave } from './waves.ts'

/** The χ² test skips a node if any of its peers has a lower expected count. */
const minExpectedCount = 5

/** How often a node selected each peer, and the expected counts under uniform sampling. */
export type PeerCounts = { node: string; peers: string[]; counts: number[]; expected: number[] }

/** Skips waves that left the node no choice, and invalid waves, which another check reports. */
export function countPeerSelections(run: Run): PeerCounts[] {
  const { nodes } = run.trace.plan
  const indexByNode = new Map(nodes.map((node, index) => [node, index]))
  const zeros = () => nodes.map(() => 0)
  const tables = new Map(nodes.map((node) => [node, { counts: zeros(), expected: zeros() }]))
  for (const wave of findWaves(run).waves) {
    const table = tables.get(wave.node)
    const size = getExpectedSize(run, wave)
    const candidates = nodes.length - (wave.from === undefined ? 1 : 2)
    if (table === undefined || size >= candidates || !isValidWave(run, wave)) continue
    for (let index = 0; index < nodes.length; index++) add(table.expected, index, size / candidates)
    if (wave.from !== undefined) add(table.expected, indexByNode.get(wave.from), -size / candidates)
    for (const { event } of wave.sends) add(table.counts, indexByNode.get(event.dest), 1)
  }
  return [...tables].map(([node, { counts, expected }]) => {
    const isPeer = (_: unknown, index: number) => nodes[index] !== node
    return {
      node,
      peers: nodes.filter(isPeer),
      counts: counts.filter(isPeer),
      expected: expected.filter(isPeer),
    }
  })
}

/**
 * Tests that peers are selected uniformly, using Pearson's χ² over all nodes and peers. The test is one-sided, so a
 * more even strategy, such as cycling through a shuffled list, also passes.
 *
 * The test is conservative. Sampling k of a candidates without replacement scales the statistic's mean by
 * (a − k) / (a − 1): 0.955 for 2 of 23, and ½ for 2 of 3. That outweighs the error of the χ² approximation.
 */
export function checkUniformPeers(run: Run, errorRate: number): Finding {
  const rows = countPeerSelections(run).filter(
    ({ peers, expected }) => peers.length > 1 && Math.min(...expected) >= minExpectedCount,
  )
  const statistic = sum(rows.map(computeChiSquare))
  const degreesOfFreedom = sum(rows.map(({ peers }) => peers.length - 1))
  if (degreesOfFreedom === 0 || chiSquareTail(statistic, degreesOfFreedom) > errorRate) return holds
  const [worst] = rows.toSorted((a, b) => computeChiSquare(b) - computeChiSquare(a))
  const total = sum(rows.flatMap(({ counts }) => counts))
  const lastSend = run.index.serverMessages.findLast(({ event }) => event.src === worst?.node)
  const bound = chiSquareCriticalValue(degreesOfFreedom, errorRate)
  return fail({
    reason: 'biased-peers',
    message: `Peer selection isn't uniform: χ² is ${formatNumber(Math.round(statistic))} over ${pluralize(total, 'forward')}. Uniform sampling exceeds ${formatNumber(Math.round(bound))} less than once in ${formatNumber(Math.round(1 / errorRate))} runs.`,
    expected: bound,
    actual: statistic,
    steps: [worst && lastSend && step.event(lastSend.event, describeCounts(worst))],
  })
}

export function computeChiSquare({ counts, expected }: PeerCounts): number {
  return pearsonChiSquare(counts, expected)
}

function describeCounts({ node, peers, counts, expected }: PeerCounts): string {
  const maxCount = Math.max(...counts)
  const favorites = peers.filter((_, index) => counts[index] === maxCount)
  const unselected = peers.filter((_, index) => counts[index] === 0)
  const omitted = unselected.length === 0 ? '' : `, and none to ${formatList(unselected)}`
  const expectedRange = `${formatNumber(Math.min(...expected))} to ${formatNumber(Math.max(...expected))}`
  return `${node} sent ${pluralize(sum(counts), 'forward')}, so each peer should get about ${expectedRange}. It sent ${formatNumber(maxCount)} to ${formatList(favorites)}${favorites.length > 1 ? ' each' : ''}${omitted}.`
}

function add(cells: number[], index: number | undefined, amount: number): void {
  if (index !== undefined) cells[index] = (cells[index] ?? 0) + amount
}
