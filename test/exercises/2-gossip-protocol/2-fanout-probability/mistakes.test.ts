import { describe, expect, it } from 'vitest'
import type { Calculation } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/grader.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { computeSingleSenderMiss } from '../../../../lib/theory/independent-fanout.ts'
import { detectMistakes } from '../../../support/task-grading.ts'
import { calc, correctFanout, findMinFanout, runRequests } from './calculator.ts'

const cases: Calculation[] = Array.from({ length: 30 }, (_, index) => ({
  nodes: 10 + 3 * index,
  target: [0.51, 0.91, 0.99, 0.999][index % 4] ?? 0.5,
  rounds: 1 + (index % 7),
}))

/** Finds the smallest fanout that meets the target according to the given miss probability. */
const solveWith = (miss: (params: Calculation, fanout: number) => number) => (params: Calculation) =>
  findMinFanout(params, (k) => miss(params, k) <= 1 - params.target)
const dividesByN = solveWith(({ nodes, rounds }, k) => (1 - k / nodes) ** rounds)

function runWith(solve: (params: Calculation) => number, subset = cases): Run {
  const requests = subset.map(({ nodes, target, rounds }) => calc(nodes, target, rounds))
  return runRequests(requests, (_, index) => ({
    min_fanout: solve(subset[index] as Calculation),
    miss_prob: 0,
  }))
}

const programs: [string, (params: Calculation) => number, string[]][] = [
  ['is correct', correctFanout, []],
  ['divides by N', dividesByN, ['n-instead-of-n-minus-1']],
  [
    'uses the union bound over all peers',
    solveWith((params, k) => (params.nodes - 1) * computeSingleSenderMiss(params, k)),
    ['cluster-wide-miss-probability'],
  ],
  [
    'uses the probability of missing any peer',
    solveWith((params, k) => 1 - (1 - computeSingleSenderMiss(params, k)) ** (params.nodes - 1)),
    ['cluster-wide-miss-probability'],
  ],
  ['overshoots by one', (params) => Math.min(params.nodes - 1, correctFanout(params) + 1), []],
  ['undershoots by one', (params) => Math.max(1, correctFanout(params) - 1), []],
  ['returns a constant', () => 2, []],
]

describe('mistake detection', () => {
  it.each(programs)('classifies a program that %s', (_, solve, slugs) => {
    expect(detectMistakes(grader, runWith(solve))).toEqual(slugs)
  })

  it('reports nothing when there are too few replies', () => {
    const subset = cases.slice(1, 8)
    for (const [, solve] of programs) expect(detectMistakes(grader, runWith(solve, subset))).toEqual([])
  })

  it('tolerates an outlier when matching a wrong formula', () => {
    const run = runWith((params) => (params === cases[0] ? 1 : dividesByN(params)))
    expect(detectMistakes(grader, run)).toEqual(['n-instead-of-n-minus-1'])
  })
})
