import { describe, expect, it } from 'vitest'
import { computeReachDistribution } from '../../lib/theory/forward-once.ts'
import { solveExact } from './solve-exact.ts'

/** Computes the reach distribution by brute force, enumerating every sender's choice of peers. */
function enumerateReach(nodes: number, fanout: number, excludesSource: boolean): number[] {
  const reach = new Array<number>(nodes + 1).fill(0)
  const visit = (
    queue: { node: number; source: number }[],
    informed: Set<number>,
    probability: number,
  ): void => {
    const [next, ...rest] = queue
    if (next === undefined) {
      reach[informed.size] = (reach[informed.size] ?? 0) + probability
      return
    }
    const others = Array.from({ length: nodes }, (_, node) => node).filter(
      (node) => node !== next.node && !(excludesSource && node === next.source),
    )
    const draws = listSubsets(others, Math.min(fanout, others.length))
    for (const draw of draws) {
      const newlyInformed = draw.filter((node) => !informed.has(node))
      const senders = newlyInformed.map((node) => ({ node, source: next.node }))
      visit([...rest, ...senders], new Set([...informed, ...newlyInformed]), probability / draws.length)
    }
  }
  visit([{ node: 0, source: -1 }], new Set([0]), 1)
  return reach
}

function listSubsets(items: number[], size: number): number[][] {
  const [first, ...rest] = items
  if (size === 0) return [[]]
  if (first === undefined) return []
  return [...listSubsets(rest, size - 1).map((set) => [first, ...set]), ...listSubsets(rest, size)]
}

function mean(reach: number[]): number {
  return reach.reduce((sum, p, nodes) => sum + p * nodes, 0)
}

describe('computeReachDistribution', () => {
  it.each([
    [1, 2, true],
    [2, 2, true],
    [3, 1, true],
    [3, 2, true],
    [4, 1, true],
    [4, 2, true],
    [4, 2, false],
    [5, 1, true],
    [5, 2, true],
    [5, 2, false],
    [6, 1, false],
  ])('matches brute force for %i nodes, fanout %i, excludesSource %s', (n, k, excludes) => {
    const expected = enumerateReach(n, k, excludes)
    const reach = computeReachDistribution({ nodes: n, fanout: k, excludesSource: excludes })
    expect(reach.length).toBe(n + 1)
    for (const [nodes, p] of expected.entries()) expect(reach[nodes]).toBeCloseTo(p, 12)
  })

  it.each([
    [2, true, 84.55, 2.98],
    [3, true, 96.13, 39.56],
    [5, true, 99.72, 93.38],
    [2, false, 82.54, 2.03],
    [3, false, 95.45, 33.96],
    [5, false, 99.64, 91.45],
  ])(
    'matches known values for fanout %i, excludesSource %s',
    (fanout, excludesSource, meanReach, fullReach) => {
      const reach = computeReachDistribution({ nodes: 25, fanout, excludesSource })
      expect(100 * (mean(reach) / 25)).toBeCloseTo(meanReach, 2)
      expect(100 * (reach[25] ?? 0)).toBeCloseTo(fullReach, 2)
    },
  )

  it.each([
    [5, 2],
    [25, 3],
    [100, 4],
  ])('matches solveToExtinction for %i nodes and fanout %i', (n, k) => {
    const reach = computeReachDistribution({ nodes: n, fanout: k, excludesSource: false })
    const expected = solveExact({ nodes: n, fanout: k, loss: 0, crashed: 0 }, 'inf', 'once')
    expect(reach[n]).toBeCloseTo(expected.pAll, 12)
    expect(n - mean(reach)).toBeCloseTo(expected.missed, 10)
  })

  it('sums to 1 and caps the fanout at the number of peers', () => {
    expect(
      computeReachDistribution({ nodes: 25, fanout: 2, excludesSource: true }).reduce((a, b) => a + b),
    ).toBeCloseTo(1, 13)
    expect(computeReachDistribution({ nodes: 4, fanout: 10, excludesSource: true })).toEqual([0, 0, 0, 0, 1])
  })
})
