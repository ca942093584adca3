import { describe, expect, it } from 'vitest'
import {
  countPairSelections,
  selectsPairsUniformly,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/checks.ts'
import { sum } from '../../../../lib/common/collections.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { chiSquareCriticalValue, pearsonChiSquare } from '../../../../lib/theory/statistics/chi-square.ts'
import { computeMoments } from '../../../support/moments.ts'
import { type PeerSelector, peersExcept, runLoad, selectRandom } from './forwarder.ts'

/** Uniform over peers, but not over pairs. */
const selectAdjacent: PeerSelector = (node, src) => {
  const list = peersExcept(node, src)
  const start = Math.floor(node.random() * list.length)
  return { peers: [...list, ...list].slice(start, start + 2) }
}

const runWith = (select: PeerSelector, valueCount = 120) => runLoad(select, 6, valueCount, 20)

describe('selectsPairsUniformly', () => {
  const run = runWith(selectRandom(2))

  it('accepts uniform sampling', () => {
    expect(applyRule(selectsPairsUniformly, run)).toEqual({ kind: 'holds' })
  })

  it('counts every pair, with a matching expected total', () => {
    const cells = countPairSelections(run)
    const waveCount = run.messages().length / 2
    expect(cells.length).toBe(15)
    expect(sum(cells.map(({ waves }) => waves.length))).toBe(waveCount)
    expect(sum(cells.map(({ expected }) => expected))).toBeCloseTo(waveCount, 9)
  })

  it('passes when the sample is too small', () => {
    expect(applyRule(selectsPairsUniformly, runWith(selectAdjacent, 20))).toEqual({ kind: 'holds' })
  })

  it('rejects selecting adjacent peers', () => {
    expect(applyRule(selectsPairsUniformly, runWith(selectAdjacent))).toMatchObject({
      reason: 'biased-pairs',
      actual: { unusedPairs: 0 },
      steps: [{ kind: 'send' }],
    })
  })

  it('reports how many pairs never occurred', () => {
    const pairs = [
      ['n1', 'n2'],
      ['n3', 'n4'],
      ['n5', 'n6'],
    ]
    const selectFixedPair: PeerSelector = (node, src) => {
      const eligible = pairs.filter((pair) => !pair.includes(node.id) && !pair.includes(src))
      return { peers: eligible[Math.floor(node.random() * eligible.length)] ?? [] }
    }
    expect(applyRule(selectsPairsUniformly, runWith(selectFixedPair))).toMatchObject({
      actual: { unusedPairs: 12 },
    })
  })
})

// Models 10,000 waves on 25 nodes, about a quarter of a graded run.
describe('the pair statistic under uniform sampling', () => {
  const random = createRng(1, 'pairs')
  const nodes = 25
  const degreesOfFreedom = (nodes * (nodes - 1)) / 2 - 1

  const statistic = () => {
    const counts = new Array<number>(nodes * nodes).fill(0)
    for (let wave = 0; wave < 10_000; wave++) {
      // Four distinct nodes: the sender, its source and the two targets.
      const picked: number[] = []
      while (picked.length < 4) {
        const node = Math.floor(random() * nodes)
        if (!picked.includes(node)) picked.push(node)
      }
      const [, , a = 0, b = 0] = picked
      const cell = Math.min(a, b) * nodes + Math.max(a, b)
      counts[cell] = (counts[cell] ?? 0) + 1
    }
    const observed = counts.filter((_, cell) => Math.floor(cell / nodes) < cell % nodes)
    return pearsonChiSquare(
      observed,
      observed.map(() => 10_000 / observed.length),
    )
  }

  it('follows the χ² distribution', () => {
    const values = Array.from({ length: 150 }, statistic)
    const { mean, stdDev } = computeMoments(values)
    expect(Math.abs(mean / degreesOfFreedom - 1)).toBeLessThan(0.02)
    expect(Math.abs(stdDev / Math.sqrt(2 * degreesOfFreedom) - 1)).toBeLessThan(0.2)
    expect(Math.max(...values)).toBeLessThan(chiSquareCriticalValue(degreesOfFreedom, 1e-4))
  })
})
