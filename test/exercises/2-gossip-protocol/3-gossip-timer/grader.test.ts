import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  getDeadlineMs,
  loss,
  roundsToConverge,
} from '../../../../exercises/2-gossip-protocol/3-gossip-timer/bounds.ts'
import grader from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader.ts'
import { toShuffled } from '../../../../lib/grading/scenarios/sampling.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import noTimer from '../../../../solutions/2-gossip-protocol/3-gossip-timer/mistakes/no-timer.ts'
import pushesOnlyNew from '../../../../solutions/2-gossip-protocol/3-gossip-timer/mistakes/pushes-only-new.ts'
import oneWay from '../../../../solutions/2-gossip-protocol/3-gossip-timer/variants/one-way.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

const taskText = readFileSync('exercises/2-gossip-protocol/3-gossip-timer/task.md', 'utf8')
const seeds = [1, 2]
const clusterScenarios = grader.scenarios.filter(({ name }) => name !== 'talk')

describe('the numbers in task.md', () => {
  const rounds = (row: RegExp) => Number(row.exec(taskText)?.[1])

  it.each([
    [2, loss, /^\| +2 \|.*\| +(\d+) rounds \|$/m],
    [25, loss, /^\| +25 \|.*\| +(\d+) rounds \|$/m],
    [5, 0, /^\| +5 \|.*\| +(\d+) rounds \|$/m],
  ])('match the bounds for %i nodes', (nodes, lossRate, row) => {
    expect(rounds(row)).toBe(roundsToConverge(nodes, lossRate, 1e-4))
    expect(taskText).toContain(formatSeconds(getDeadlineMs({ nodes, loss: lossRate })))
  })

  it('give the catch-up time for a late joiner with eight peers', () => {
    // Each peer skips the new node with probability 6/8 per round.
    const expectedRounds = Math.ceil(Math.log(1e-4) / (8 * Math.log(6 / 8)))
    expect(rounds(/^\| +9 \|.*\| +(\d+) rounds \|$/m)).toBe(expectedRounds)
    expect(taskText).toContain(`catch up within ${formatSeconds(getDeadlineMs({ nodes: 9, loss: 0 }))}`)
  })

  it('give the deadline for pull gossip', () => {
    expect(taskText).toContain(`within ${(getDeadlineMs({ nodes: 5, active: 1 }) / 1000).toFixed(1)} s`)
  })
})

/** Rounds up to two decimal places. */
function formatSeconds(ms: number): string {
  return `${(Math.ceil(ms / 10) / 100).toFixed(2)} s`
}

it('computes a round bound that agrees with a Monte Carlo simulation', () => {
  const random = createRng(1, 'rounds')
  const nodes = Array.from({ length: 25 }, (_, index) => index)
  const trials = 1000
  const rounds = roundsToConverge(25, loss, 0.05)
  let missed = 0
  for (let trial = 0; trial < trials; trial++) {
    let informed = new Set([0])
    for (let round = 0; round < rounds; round++) {
      const after = new Set(informed)
      for (const node of informed) {
        const others = nodes.filter((other) => other !== node)
        for (const peer of toShuffled(random, others).slice(0, 2)) if (random() >= loss) after.add(peer)
      }
      informed = after
    }
    if (informed.size < 25) missed++
  }
  // The miss rate should be at most 0.05, up to sampling error, but not so low that the bound is loose.
  expect(missed / trials).toBeLessThan(0.05 + 5 * Math.sqrt(0.05 / trials))
  expect(missed / trials).toBeGreaterThan(0.001)
})

testScenarios(grader, { 'a program that only pushes': oneWay }, { scenarios: clusterScenarios, seeds })

it.each(seeds)('rejects programs that push each value once or have no timer (seed %i)', (seed) => {
  const plan = buildScenarioPlan(grader, 'late-join', seed)
  expect(findFailedChecks(grader, simulateProgram(pushesOnlyNew, plan))).toContain('late-join')
  expect(findFailedChecks(grader, simulateProgram(noTimer, plan))).toContain('rhythm')
})
