import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { computeEpidemicMiss } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks/calculations.ts'
import type { Calculation } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks/fanout-requests.ts'
import grader from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader.ts'
import {
  generateExactCases,
  generateNearBoundaryCases,
  generateTypicalCases,
} from '../../../../exercises/2-gossip-protocol/2-fanout-probability/scenarios/cases.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { computeSingleSenderMiss, meetsTargetExactly } from '../../../../lib/theory/independent-fanout.ts'
import { solveInfectForever } from '../../../../lib/theory/infect-forever.ts'
import averagesFailures from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/counts-failed-trials-in-average.ts'
import forwardOnce from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/simulates-forward-once.ts'
import solution from '../../../../solutions/2-gossip-protocol/2-fanout-probability/solution.ts'
import { getCheck, measureFailureRate } from '../../../support/failure-rate.ts'
import { correctFanout, findMinFanout } from './calculator.ts'

const taskText = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/task.md', 'utf8')
const hints = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/hints.md', 'utf8')
const unwrap = (text: string) => text.replace(/\s+/g, ' ')
const example: Calculation = { nodes: 25, target: 0.99, rounds: 5 }

/** P(a single sender misses any of its 24 peers), by inclusion–exclusion. */
function missAnyPeer(fanout: number): number {
  let probability = 0
  // `skipProbability` is the probability that one round skips j given peers.
  let [combinations, skipProbability] = [1, 1]
  for (let j = 1; j <= 24 - fanout; j++) {
    combinations *= (25 - j) / j
    skipProbability *= (25 - j - fanout) / (25 - j)
    probability -= (-1) ** j * combinations * skipProbability ** example.rounds
  }
  return probability
}
const missInEpidemic = (fanout: number) => computeEpidemicMiss(example, fanout)

const minFanoutFor99 = (miss: (fanout: number) => number) => findMinFanout(example, (k) => miss(k) <= 0.01)

describe('the numbers in task.md and hints.md', () => {
  it.each([
    ['given', (fanout: number) => computeSingleSenderMiss(example, fanout), 15],
    ['any', missAnyPeer, 19],
    ['all', missInEpidemic, 3],
  ] as const)('match the theory in the "%s" row', (word, miss, fanout) => {
    expect(minFanoutFor99(miss)).toBe(fanout)
    const row = taskText.split('\n').find((line) => line.startsWith('| ') && line.includes(`**${word}**`))
    const cells = row?.split('|').map((cell) => cell.trim())
    expect(cells?.slice(2, 5)).toEqual([String(fanout), miss(fanout).toFixed(5), miss(fanout - 1).toFixed(5)])
  })

  it('give fanout 19 even if misses are treated as independent', () => {
    expect(minFanoutFor99((fanout) => 1 - (1 - computeSingleSenderMiss(example, fanout)) ** 24)).toBe(19)
  })

  it('compare the union bound with the exact probability', () => {
    const [sum, exact] = [24 * computeSingleSenderMiss(example, 19), missAnyPeer(19)].map((probability) =>
      probability.toFixed(5),
    )
    expect(unwrap(taskText)).toContain(
      `24 × (5/24)⁵ = ${sum}. Correcting for double counting gives ${exact}.`,
    )
  })

  it('give the probability of reaching every node in four and five rounds', () => {
    const formatSuccess = (fanout: number) =>
      [4, 5].map((rounds) => (1 - computeEpidemicMiss({ ...example, rounds }, fanout)).toFixed(5))
    const [fanout3, fanout2] = [formatSuccess(3), formatSuccess(2)]
    const miss = computeEpidemicMiss({ ...example, rounds: 5 }, 3).toFixed(5)
    expect(unwrap(taskText)).toContain(
      `reaching all 25 is ${fanout3[0]} after 4 rounds and ${fanout3[1]} after 5, for a miss probability of ${miss}. With K = 2, the probability of reaching all nodes is only ${fanout2[0]} after 4 rounds and ${fanout2[1]} after 5.`,
    )
  })

  it('give the number of informed nodes per round with fanout 3', () => {
    const reached = solveInfectForever({ nodes: 25, fanout: 3, loss: 0, crashed: 0 }, 4)
    const informed = reached.map(({ missed }) => Math.round(25 - missed))
    expect(informed).toEqual([1, 4, 13, 23, 25])
    expect(unwrap(taskText)).toContain(informed.join(' → '))
  })

  it('give the independent miss probability for fanout 3', () => {
    expect(taskText).toContain(`(1 − 3/24)⁵ is ${computeSingleSenderMiss(example, 3).toFixed(2)}`)
    expect(computeSingleSenderMiss(example, 3)).toBeGreaterThan(0.5)
  })

  it('are correct in the example replies', () => {
    expect(taskText).toContain(
      `"min_fanout":15,"miss_prob":${computeSingleSenderMiss(example, 15).toFixed(6)}`,
    )
    expect(taskText).toContain(`"min_fanout":3,"miss_prob":${missInEpidemic(3).toFixed(6)}`)
    expect(meetsTargetExactly({ nodes: 6, rounds: 3 }, 3, 0.936)).toBe(true)
    expect(computeEpidemicMiss({ ...example, rounds: 10 }, 2)).toBeLessThan(0.01)
    expect(computeEpidemicMiss({ ...example, rounds: 10 }, 1)).toBeGreaterThan(0.01)
  })

  it('show the actual floating-point results and epidemic probabilities in the hints', () => {
    expect(unwrap(hints)).toContain(`\`1 - 0.936\` is ${1 - 0.936} and (2/5)³ is ${(2 / 5) ** 3}.`)
    const formatSuccess = (rounds: number) => (1 - computeEpidemicMiss({ ...example, rounds }, 3)).toFixed(4)
    expect(unwrap(hints)).toContain(`${formatSuccess(4)} after 4 rounds and ${formatSuccess(5)} after 5`)
  })
})

const maxMiss = ({ target }: Calculation) => 1 - target

/** Decides whether fanout `k` meets the target. */
type Criterion = (params: Calculation, k: number) => boolean

/** Plausible implementations that ignore rounding errors. */
const naiveCriteria: { [name: string]: Criterion } = {
  'a power of a difference': ({ nodes, rounds, target }, k) => (1 - k / (nodes - 1)) ** rounds <= 1 - target,
  'a power of a quotient': ({ nodes, rounds, target }, k) =>
    ((nodes - 1 - k) / (nodes - 1)) ** rounds <= 1 - target,
  'the complement': ({ nodes, rounds, target }, k) => 1 - (1 - k / (nodes - 1)) ** rounds >= target,
  'a product in a loop': ({ nodes, rounds, target }, k) => {
    let miss = 1
    for (let round = 0; round < rounds; round++) miss *= 1 - k / (nodes - 1)
    return miss <= 1 - target
  },
  logarithms: ({ nodes, rounds, target }, k) =>
    rounds * Math.log(1 - k / (nodes - 1)) <= Math.log(1 - target),
  'the inverse': ({ nodes, rounds, target }, k) => k >= (nodes - 1) * (1 - (1 - target) ** (1 / rounds)),
}

function withTolerance(tolerance: number): Criterion {
  return (params, k) => computeSingleSenderMiss(params, k) <= maxMiss(params) + tolerance
}

/** Implementations that allow for rounding errors. */
const tolerantCriteria: typeof naiveCriteria = {
  'a tolerance of 10⁻⁶': withTolerance(1e-6),
  'a tolerance of 10⁻⁹': ({ nodes, rounds, target }, k) =>
    (1 - k / (nodes - 1)) ** rounds <= 1 - target + 1e-9,
  'a tolerance of 10⁻¹²': (params, k) => 1 - computeSingleSenderMiss(params, k) >= params.target - 1e-12,
  'a relative tolerance of 10⁻⁹': (params, k) =>
    computeSingleSenderMiss(params, k) <= maxMiss(params) * (1 + 1e-9),
  'rounding to 12 places': (params, k) =>
    Number(computeSingleSenderMiss(params, k).toFixed(12)) <= Number(maxMiss(params).toFixed(12)),
}

function measureErrorRate(cases: Calculation[], isEnough: Criterion): number {
  const isWrong = (params: Calculation) =>
    findMinFanout(params, (k) => isEnough(params, k)) !== correctFanout(params)
  return cases.filter(isWrong).length / cases.length
}

describe('boundary cases', () => {
  const exact = generateExactCases(createRng(1, 'exact'), 400)
  const nearBoundary = generateNearBoundaryCases(createRng(1, 'close'), 400)

  it('are exactly on the boundary or within 10⁻⁴ of it', () => {
    expect(exact.every((params) => meetsTargetExactly(params, correctFanout(params), params.target))).toBe(
      true,
    )
    const gap = (params: Calculation, k: number) =>
      Math.abs(computeSingleSenderMiss(params, k) - maxMiss(params))
    const nearest = nearBoundary.map((params) =>
      Math.min(gap(params, correctFanout(params)), gap(params, Math.max(1, correctFanout(params) - 1))),
    )
    expect(Math.min(...nearest)).toBeGreaterThan(1e-6)
    expect(Math.max(...nearest)).toBeLessThan(1.01e-4)
  })

  // Grading uses 80 exact cases, and a naive program has to get all of them right to pass.
  it.each(Object.entries(naiveCriteria))('catch %s with probability above 99.9%%', (_, criterion) => {
    expect((1 - measureErrorRate(exact, criterion)) ** 80).toBeLessThan(1e-3)
  })

  it.each(Object.entries(tolerantCriteria))('accept %s', (_, criterion) => {
    expect(measureErrorRate([...exact, ...nearBoundary], criterion)).toBe(0)
  })

  it.each([1e-3, 1e-4])('catch a tolerance that is too large: %f', (tolerance) => {
    expect((1 - measureErrorRate(nearBoundary, withTolerance(tolerance))) ** 40).toBeLessThan(1e-3)
  })
})

describe('typical cases', () => {
  it('differ between seeds', () => {
    const firstCases = generateTypicalCases(createRng(1, 'many'), 60)
    const secondCases = generateTypicalCases(createRng(2, 'many'), 60)
    const toKey = (params: Calculation) => JSON.stringify(params)
    const same = firstCases.filter((params) => secondCases.map(toKey).includes(toKey(params)))
    expect(same.length).toBeLessThan(10)
  })
})

it.each([
  ['never rejects the solution', solution, 0],
  ['always catches simulates-forward-once', forwardOnce, 1],
  ['always catches counts-failed-trials-in-average', averagesFailures, 1],
])('the simulation check %s', (_, main, rate) => {
  const { evaluate } = getCheck(grader, 'simulations')
  expect(measureFailureRate(grader, main, 'simulations', evaluate, 4)).toBe(rate)
})
