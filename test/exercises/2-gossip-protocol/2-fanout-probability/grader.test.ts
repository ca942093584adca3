import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  type Calculation,
  epidemicModel,
} from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/grader.ts'
import {
  fixedCases,
  listClearCases,
} from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader/scenarios.ts'
import { sum } from '../../../../lib/common/collections.ts'
import { computeDelivery } from '../../../../lib/theory/delivery.ts'
import { computeSingleSenderMiss } from '../../../../lib/theory/independent-fanout.ts'
import averagesFailures from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/averages-failed-trials.ts'
import forwardOnce from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/simulates-forward-once.ts'
import solution from '../../../../solutions/2-gossip-protocol/2-fanout-probability/solution.ts'
import { getCheck, measureFailureRate } from '../../../support/failure-rate.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { expectNumbers } from '../../../support/numbers.ts'
import { rewriteReplies } from '../../../support/rewrite-replies.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'
import { findMinFanout } from './calculator.ts'

const taskText = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/README.md', 'utf8')
const hints = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/hints.md', 'utf8')
const example: Calculation = { nodes: 25, target: 0.99, rounds: 5 }

const missInEpidemic = (fanout: number) => epidemicModel.computeMiss(example, fanout)

const minFanoutFor99 = (miss: (fanout: number) => number) => findMinFanout(example, (k) => miss(k) <= 0.01)

describe('the numbers in README.md and hints.md', () => {
  it.each([
    ['given', (fanout: number) => computeSingleSenderMiss(example, fanout), 15],
    ['all', missInEpidemic, 3],
  ] as const)('match the theory in the "%s" row', (word, miss, fanout) => {
    expect(minFanoutFor99(miss)).toBe(fanout)
    const row = taskText.split('\n').find((line) => line.startsWith('| ') && line.includes(`**${word}**`))
    const cells = row?.split('|').map((cell) => cell.trim())
    expect(cells?.slice(2, 5)).toEqual([
      String(fanout),
      miss(fanout).toPrecision(3),
      miss(fanout - 1).toPrecision(3),
    ])
  })

  it('give fanout 19 even if misses are treated as independent', () => {
    expect(minFanoutFor99((fanout) => 1 - (1 - computeSingleSenderMiss(example, fanout)) ** 24)).toBe(19)
  })

  it('give the epidemic probabilities in the hints', () => {
    const formatSuccess = (rounds: number) =>
      (1 - epidemicModel.computeMiss({ ...example, rounds }, 3)).toFixed(4)
    expectNumbers(hints, `${formatSuccess(4)} after 4 rounds and ${formatSuccess(5)} after 5`)
  })
})

describe('the find_fanout requests', () => {
  const missAt = ({ nodes, rounds }: Calculation, fanout: number) =>
    fanout === 0
      ? 1
      : (computeDelivery({ nodes, fanout, loss: 0, crashed: 0, model: 'forever', rounds }, 'exact')?.reach
          .pMiss ?? Number.NaN)
  const cases = [...fixedCases, ...listClearCases()].map((params) => {
    const fanout = findMinFanout(params, (k) => missAt(params, k) <= 0.01)
    return { ...params, missAtAnswer: missAt(params, fanout), missBelow: missAt(params, fanout - 1) }
  })

  /** The probability that at most `count` of 1,000 trials fail. */
  function computeAtMost(count: number, miss: number): number {
    if (miss > 0.5) return 0
    const terms = [(1 - miss) ** 1000]
    for (let k = 1; k <= count; k++) terms.push(((terms[k - 1] ?? 0) * (1001 - k) * miss) / (k * (1 - miss)))
    return sum(terms)
  }

  it('have the size and the margins that README.md promises', () => {
    for (const { nodes, missAtAnswer, missBelow } of cases) {
      expect(nodes).toBeLessThanOrEqual(20)
      expect(missAtAnswer).toBeLessThanOrEqual(0.001)
      expect(missBelow).toBeGreaterThanOrEqual(0.04)
    }
  })

  it('mislead 1,000 trials less than once in a million runs, however a program breaks a tie', () => {
    const errors = cases.map(
      ({ missAtAnswer, missBelow }) => 1 - computeAtMost(9, missAtAnswer) + computeAtMost(10, missBelow),
    )
    expect(sum(errors)).toBeLessThan(1e-6)
  })
})

it('draws different random cases for each seed', () => {
  const drawCases = (seed: number) =>
    buildScenarioPlan(grader, 'random-cases', seed).operations.map(({ body }) => JSON.stringify(body))
  const [first, second] = [drawCases(1), drawCases(2)]
  // Five of them are the standard examples.
  expect(first.filter((request) => second.includes(request)).length).toBeLessThan(15)
})

it.each([
  ['never rejects the solution', solution, 0],
  ['always catches simulates-forward-once', forwardOnce, 1],
  ['always catches averages-failed-trials', averagesFailures, 1],
])('the simulation check %s', (_, main, rate) => {
  const { evaluate } = getCheck(grader, 'simulations')
  expect(measureFailureRate(grader, main, 'simulations', evaluate, 4)).toBe(rate)
})

it.each([
  ['null', null, []],
  ['0', 0, []],
  ['an error', 'error', ['protocol']],
])('grades a node that replies with %s if no trial succeeds', (_, average, failed) => {
  const program: ProgramMain = (node) =>
    rewriteReplies(solution, 'simulate_gossip', (reply) => {
      if (reply.delivery_rate !== 0) return reply
      if (average === 'error') throw node.error(13)
      return { ...reply, avg_rounds_to_all: average }
    })(node)
  const run = runPlan(program, buildScenarioPlan(grader, 'simulations'))
  expect(findFailedChecks(grader, run)).toEqual(failed)
})
