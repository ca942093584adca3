import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader/grader.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import threeWayExchange from '../../../../solutions/2-gossip-protocol/4-anti-entropy/variants/syn-ack-ack2.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'
import { createSyncer, exactDigest } from './syncer.ts'

/**
 * Estimates P(one of ten nodes still lacks a value after `rounds` push-pull rounds). The event is rare, so this uses
 * multilevel splitting: each round resamples from the unfinished states and multiplies the surviving fractions.
 */
function estimateMissProbability(rounds: number, random: Rng): number {
  const copies = 4000
  const allInformed = 2 ** 10 - 1
  let states = new Array<number>(copies).fill(1)
  let probability = 1
  for (let round = 0; round < rounds; round++) {
    const unfinished = states
      .map((informed) => simulateRound(informed, random))
      .filter((informed) => informed !== allInformed)
    probability *= unfinished.length / copies
    if (unfinished.length === 0) return 0
    states = states.map(() => unfinished[Math.floor(random() * unfinished.length)] as number)
  }
  return probability
}

/** `informed` is a bitmask of nodes. Each node exchanges start-of-round state with one random peer. */
function simulateRound(informed: number, random: Rng): number {
  let after = informed
  for (let node = 0; node < 10; node++) {
    const other = (node + 1 + Math.floor(random() * 9)) % 10
    const either = ((informed >> node) | (informed >> other)) & 1
    after |= (either << node) | (either << other)
  }
  return after
}

it('fails to converge in eight rounds with probability below 10⁻⁷', () => {
  expect(estimateMissProbability(8, createRng(1, 'exchanges'))).toBeLessThan(1e-7)
  expect(estimateMissProbability(3, createRng(1, 'exchanges'))).toBeGreaterThan(0.01)
})

// The scenarios with 2,000 values are too slow for a unit test.
const fastScenarios = grader.scenarios.filter(({ name }) => !['large-set', 'small-difference'].includes(name))

testScenarios(grader, { 'a three-message exchange': threeWayExchange }, { scenarios: fastScenarios })

it('rejects a program that sends its set with every digest', () => {
  const digest = (values: Value[]) => createHash('sha256').update(exactDigest(values)).digest('hex')
  const run = simulateProgram(
    createSyncer({ sendsFullState: true, digest }),
    buildScenarioPlan(grader, 'small-set'),
  )
  expect(findFailedChecks(grader, run)).toEqual(['idle-traffic'])
})

it.each([1001, 2001, 3001, 4001, 5001])(
  'rejects a digest that counts a repeated value until the next round, with seed %i',
  (seed) => {
    const countsTwice: ProgramMain = (node) => {
      const settled = new Set<Value>()
      const recent = new Set<Value>()
      node.on('broadcast', ({ message }) => {
        recent.add(message)
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [...new Set([...settled, ...recent])] }))
      node.on('digest', () => ({ type: 'digest_ok', digest: exactDigest([...settled, ...recent]) }))
      node.every(500, () => {
        for (const value of recent) settled.add(value)
        recent.clear()
      })
    }
    const run = simulateProgram(countsTwice, buildScenarioPlan(grader, 'same-size', seed))
    expect(findFailedChecks(grader, run)).toContain('digests')
  },
)
