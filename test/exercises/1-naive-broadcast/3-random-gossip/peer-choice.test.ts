import { describe, expect, it } from 'vitest'
import {
  checkIndependentPeers,
  checkUniformPeers,
  checkUniformPositions,
  countByRound,
  countBySender,
  type Histogram,
  testUniformity,
} from '../../../../exercises/1-naive-broadcast/3-random-gossip/checks/peer-choice.ts'
import { biasedShuffle } from '../../../../exercises/1-naive-broadcast/3-random-gossip/mistakes/biased-shuffle.ts'
import { chiSquareCriticalValue } from '../../../../lib/grading/checks/statistics/chi-square-critical-value.ts'
import { toShuffled } from '../../../../lib/grading/scenarios/sampling.ts'
import { fullMeshTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { computeMoments } from '../../../support/moments.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const alpha = 1e-7
const window = { from: 0, to: 10_000 }
const plan = { topology: fullMeshTopology(25), until: 10_001 }

/** Gossips every 200 ms to the peers that `select` returns. */
const gossipWith = (select: (node: Node, neighbors: string[], round: number) => string[]) => (node: Node) => {
  let round = 0
  installBroadcastHandlers(node)
  node.on('gossip', () => {})
  node.every(200, () => {
    for (const peer of select(node, plan.topology[node.id] ?? [], round++))
      node.send(peer, { type: 'gossip' })
  })
}

const uniformShuffle = gossipWith((node, neighbors) => toShuffled(() => node.random(), neighbors).slice(0, 3))
const firstThree = gossipWith((_node, neighbors) => neighbors.slice(0, 3))
const randomSort = gossipWith((node, list) => [...list].sort(() => node.random() - 0.5).slice(0, 3))
const naiveShuffle = gossipWith((node, list) => {
  const copy = [...list]
  for (let i = 0; i < copy.length; i++) {
    const j = Math.floor(node.random() * copy.length)
    ;[copy[i], copy[j]] = [copy[j] as string, copy[i] as string]
  }
  return copy.slice(0, 3)
})
const roundRobin = gossipWith((_node, list, round) =>
  [0, 1, 2].map((i) => list[(3 * round + i) % list.length] as string),
)
const sharedSeed = gossipWith((_node, list, round) => toShuffled(createRng(round, 'same'), list).slice(0, 3))

describe('uniform peer selection', () => {
  const run = simulateProgram(uniformShuffle, plan)

  it('passes all three checks', () => {
    expect(checkUniformPeers(run, window, alpha)).toEqual({ kind: 'holds' })
    expect(checkUniformPositions(run, window, alpha)).toEqual({ kind: 'holds' })
    expect(checkIndependentPeers(run, window, alpha)).toEqual({ kind: 'holds' })
  })

  it('has the same total by sender and by round', () => {
    const total = (rows: Histogram[]) => rows.reduce((sum, { total }) => sum + total, 0)
    expect(total(countBySender(run, window))).toBe(
      run.index.serverMessages.filter(({ event }) => event.at < 10_000).length,
    )
    expect(total(countByRound(run, window))).toBe(total(countBySender(run, window)))
  })

  it('is counted only within the window', () => {
    const early = countBySender(run, { from: 400, to: 600 })
    expect(early.map(({ total }) => total)).toEqual(new Array(25).fill(3))
    const byRound = countByRound(run, { from: 400, to: 600 })
    expect(byRound.map(({ rounds, total }) => [rounds[0]?.at, total])).toEqual([[400, 75]])
  })

  it('is not tested if the sample is too small', () => {
    expect(testUniformity(countBySender(run, { from: 0, to: 1000 }))).toMatchObject({ p: 1, tested: [] })
  })
})

describe('biased peer selection', () => {
  it('fails if nodes always pick the first three neighbors', () => {
    expect(checkUniformPeers(simulateProgram(firstThree, plan), window, alpha)).toMatchObject({
      reason: 'biased-peers',
      expected: { criticalValue: 769 },
      actual: { statistic: expect.closeTo(25_725), counts: [49, 49, 49, ...new Array(21).fill(0)] },
      steps: [{ node: 'n1' }],
    })
  })

  it('fails if nodes shuffle with a random comparator', () => {
    // The sort more than doubles the probability of some positions, so 10 s of rounds is enough.
    expect(checkUniformPeers(simulateProgram(randomSort, plan), window, alpha).kind).toBe('fails')
  })

  it('fails the pooled test if all nodes share a small bias', () => {
    const run = simulateProgram(naiveShuffle, plan)
    expect(testUniformity(countBySender(run, window)).p).toBeGreaterThan(alpha)
    expect(checkUniformPositions(run, window, alpha)).toMatchObject({ reason: 'biased-positions' })
  })

  it('is diagnosed as biased-shuffle only if the shuffle is the cause', () => {
    const operations = [broadcast(window.from, 'n1', 1), broadcast(window.to, 'n1', 2)]
    const detect = (main: ProgramMain) => {
      const [first] = biasedShuffle.evidence(simulateProgram(main, { ...plan, operations }))
      return first
    }
    for (const main of [randomSort, naiveShuffle]) expect(detect(main)).toBeDefined()
    for (const main of [uniformShuffle, firstThree, roundRobin, sharedSeed])
      expect(detect(main)).toBeUndefined()
  })

  it.each([
    ['round-robin selection', roundRobin],
    ['a shared RNG seed', sharedSeed],
  ])('fails the independence test for %s', (_, main) => {
    const run = simulateProgram(main, plan)
    expect(checkIndependentPeers(run, window, alpha)).toMatchObject({
      reason: 'correlated-peers',
      actual: { counts: expect.arrayContaining([25, 0]) },
    })
  })
})

// The remaining tests measure error rates without the simulator. This is the smallest sample that a correct program
// can produce in the steady-load scenario, with k peers per round.
const minSample = { nodes: 50, neighbors: 49, rounds: 59, k: 2 }

/** Picks `k` distinct entries with a partial Fisher–Yates shuffle, which reorders `pool`. */
function pickPeers(rng: Rng, pool: number[], k: number): number[] {
  for (let draw = 0; draw < k; draw++) {
    const other = draw + Math.floor(rng() * (pool.length - draw))
    ;[pool[draw], pool[other]] = [pool[other] as number, pool[draw] as number]
  }
  return pool.slice(0, k)
}

function sampleStatistics(rng: Rng, { nodes, neighbors, rounds, k }: typeof minSample) {
  const bySender = Array.from({ length: nodes }, () => new Array<number>(neighbors).fill(0))
  const byRound = Array.from({ length: rounds }, () => new Array<number>(neighbors).fill(0))
  const pool = Array.from({ length: neighbors }, (_, index) => index)
  for (const senderRow of bySender) {
    for (const roundRow of byRound) {
      for (const peer of pickPeers(rng, pool, k))
        for (const row of [senderRow, roundRow]) row[peer] = (row[peer] ?? 0) + 1
    }
  }
  return [bySender, byRound].map((table) => testUniformity(table.map(toHistogram)))
}

function toHistogram(counts: number[]): Histogram {
  return { counts, total: counts.reduce((sum, count) => sum + count, 0), rounds: [] }
}

describe.each([2, 3])('the false positive rate with %i random peers', (k) => {
  const rng = createRng(1, `even choice of ${k}`)
  const trials = Array.from({ length: 1500 }, () => sampleStatistics(rng, { ...minSample, k }))

  it.each([
    ['by sender', 0],
    ['by round', 1],
  ] as const)('is far below 10⁻⁶, %s', (_, table) => {
    const values = trials.map((trial) => trial[table]?.statistic ?? 0)
    const degreesOfFreedom = trials[0]?.[table]?.degreesOfFreedom ?? 0
    expect(degreesOfFreedom).toBeGreaterThan(0)
    const { mean, stdDev } = computeMoments(values)
    // Sampling without replacement lowers the mean by this factor.
    expect(mean / degreesOfFreedom).toBeCloseTo((minSample.neighbors - k) / (minSample.neighbors - 1), 2)
    // A normal variable exceeds 5.4 standard deviations once in 30 million. This tail is about five times heavier.
    expect((chiSquareCriticalValue(degreesOfFreedom, alpha) - mean) / stdDev).toBeGreaterThan(5.4)
    expect(Math.max(...values)).toBeLessThan(chiSquareCriticalValue(degreesOfFreedom, 1e-3))
  })
})

/** χ² for one histogram of `draws` rounds with `k` peers each. */
function sampleChiSquare(rng: Rng, draws: number, k: number): number {
  const { neighbors } = minSample
  const counts = new Array<number>(neighbors).fill(0)
  const pool = counts.map((_, index) => index)
  for (let round = 0; round < draws; round++) {
    for (const peer of pickPeers(rng, pool, k)) counts[peer] = (counts[peer] ?? 0) + 1
  }
  return testUniformity([toHistogram(counts)]).statistic
}

/** Exponential tilting: returns E[e^(t·s)] over the samples s, and their mean weighted by e^(t·s). */
function tilt(values: number[], t: number): { moment: number; mean: number } {
  const weights = values.map((value) => Math.exp(t * value))
  const total = weights.reduce((sum, weight) => sum + weight)
  const mean = values.reduce((sum, value, index) => sum + value * (weights[index] ?? 0), 0) / total
  return { moment: total / values.length, mean }
}

// The rows are independent, so Chernoff's bound gives P(Σ > b) ≤ e^(−t·b) · E[e^(t·s)]^rows for all t > 0. It's tightest
// when the tilted mean of the sum equals b. This uses the sampled distribution instead of the χ² approximation.
it.each([
  ['by sender', 2, minSample.nodes, minSample.rounds],
  ['by sender', 3, minSample.nodes, minSample.rounds],
  ['by round', 2, minSample.rounds, minSample.nodes],
  ['by round', 3, minSample.rounds, minSample.nodes],
] as const)(
  '%s with %i peers, six tests have a combined false positive rate below 10⁻⁶',
  (name, k, rows, draws) => {
    const rng = createRng(1, `tail ${name} ${k}`)
    const values = Array.from({ length: 12_000 }, () => sampleChiSquare(rng, draws, k))
    const bound = chiSquareCriticalValue(rows * (minSample.neighbors - 1), alpha)
    let [t, upper] = [0, 0.5]
    for (let iteration = 0; iteration < 20; iteration++) {
      const middle = (t + upper) / 2
      if (rows * tilt(values, middle).mean < bound) t = middle
      else upper = middle
    }
    expect(tilt(values, t).moment ** rows * Math.exp(-t * bound)).toBeLessThan(1e-6 / 6)
  },
)

describe('statistical power', () => {
  const { nodes, neighbors, rounds, k } = minSample

  it('puts χ² far above the critical value for fixed peers', () => {
    const fixed = toHistogram(Array.from({ length: neighbors }, (_, peer) => (peer < k ? rounds : 0)))
    const { statistic, degreesOfFreedom } = testUniformity(new Array<Histogram>(nodes).fill(fixed))
    expect(statistic).toBeGreaterThan(30 * chiSquareCriticalValue(degreesOfFreedom, alpha))
  })

  it('gives p = 0 for peers that are sampled only once', () => {
    const rng = createRng(1, 'drawn once')
    const pool = Array.from({ length: neighbors }, (_, index) => index)
    const rows = Array.from({ length: nodes }, () => {
      const selected = pickPeers(rng, pool, k)
      return toHistogram(pool.map((_, peer) => (selected.includes(peer) ? rounds : 0)))
    })
    expect(testUniformity(rows).p).toBe(0)
  })
})
