import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  type Calculation,
  epidemicModel,
} from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/2-fanout-probability/grader.ts'
import { computeSingleSenderMiss } from '../../../../lib/theory/independent-fanout.ts'
import averagesFailures from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/averages-failed-trials.ts'
import forwardOnce from '../../../../solutions/2-gossip-protocol/2-fanout-probability/mistakes/simulates-forward-once.ts'
import solution from '../../../../solutions/2-gossip-protocol/2-fanout-probability/solution.ts'
import { getCheck, measureFailureRate } from '../../../support/failure-rate.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'
import { findMinFanout } from './calculator.ts'

const taskText = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/task.md', 'utf8')
const hints = readFileSync('exercises/2-gossip-protocol/2-fanout-probability/hints.md', 'utf8')
const unwrap = (text: string) => text.replace(/\s+/g, ' ')
const example: Calculation = { nodes: 25, target: 0.99, rounds: 5 }

const missInEpidemic = (fanout: number) => epidemicModel.computeMiss(example, fanout)

const minFanoutFor99 = (miss: (fanout: number) => number) => findMinFanout(example, (k) => miss(k) <= 0.01)

describe('the numbers in task.md and hints.md', () => {
  it.each([
    ['given', (fanout: number) => computeSingleSenderMiss(example, fanout), 15],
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

  it('give the epidemic probabilities in the hints', () => {
    const formatSuccess = (rounds: number) =>
      (1 - epidemicModel.computeMiss({ ...example, rounds }, 3)).toFixed(4)
    expect(unwrap(hints)).toContain(`${formatSuccess(4)} after 4 rounds and ${formatSuccess(5)} after 5`)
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
