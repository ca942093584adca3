import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { loss, roundsUntil, withinMs } from '../../../../exercises/2-gossip-protocol/3-gossip-timer/bounds.ts'
import grader from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader.ts'
import { toShuffled } from '../../../../lib/grading/scenarios/sampling.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import noTimer from '../../../../solutions/2-gossip-protocol/3-gossip-timer/mistakes/no-timer.ts'
import pushesOnlyNew from '../../../../solutions/2-gossip-protocol/3-gossip-timer/mistakes/pushes-only-new.ts'
import oneWay from '../../../../solutions/2-gossip-protocol/3-gossip-timer/variants/one-way.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

const text = readFileSync('exercises/2-gossip-protocol/3-gossip-timer/task.md', 'utf8')
const seeds = [1, 2]
const clusters = grader.scenarios.filter(({ name }) => name !== 'talk')

describe('the figures of the text', () => {
  const rounds = (row: RegExp) => Number(row.exec(text)?.[1])

  it.each([
    [2, loss, /^\| +2 \|.*\| +(\d+) rounds \|$/m],
    [25, loss, /^\| +25 \|.*\| +(\d+) rounds \|$/m],
    [5, 0, /^\| +5 \|.*\| +(\d+) rounds \|$/m],
  ])('are those of the bound, with %i nodes', (nodes, lost, row) => {
    expect(rounds(row)).toBe(roundsUntil(nodes, lost, 1e-4))
    expect(text).toContain(seconds(withinMs({ nodes, loss: lost })))
  })

  it('say how long it takes a node to hear of what the eight others know', () => {
    // In a round each of them leaves it out with the chance of 6/8.
    const enough = Math.ceil(Math.log(1e-4) / (8 * Math.log(6 / 8)))
    expect(rounds(/^\| +9 \|.*\| +(\d+) rounds \|$/m)).toBe(enough)
    expect(text).toContain(`knows them ${seconds(withinMs({ nodes: 9, loss: 0 }))} later`)
  })

  it('say how long asking may take', () => {
    expect(text).toContain(`Within ${(withinMs({ nodes: 5, active: 1 }) / 1000).toFixed(1)} s`)
  })
})

/** Rounded up, to hundredths. */
function seconds(ms: number): string {
  return `${(Math.ceil(ms / 10) / 100).toFixed(2)} s`
}

it('allows as many rounds as the synchronous model needs, by simulation', () => {
  const random = createRng(1, 'rounds')
  const nodes = Array.from({ length: 25 }, (_, index) => index)
  const trials = 1000
  const rounds = roundsUntil(25, loss, 0.05)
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
  // One round fewer misses more often than 0.05, and this many no more often.
  expect(missed / trials).toBeLessThan(0.05 + 5 * Math.sqrt(0.05 / trials))
  expect(missed / trials).toBeGreaterThan(0.001)
})

testScenarios(grader, { 'a program that only pushes': oneWay }, { scenarios: clusters, seeds })

it.each(seeds)('never lets a program pass that pushes a value once, or has no timer (seed %i)', (seed) => {
  const plan = buildScenarioPlan(grader, 'late-join', seed)
  expect(findFailedChecks(grader, simulateProgram(pushesOnlyNew, plan))).toContain('late-join')
  expect(findFailedChecks(grader, simulateProgram(noTimer, plan))).toContain('rhythm')
})
