import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader.ts'
import { evaluateRun, isRequiredFailure } from '../../../../lib/grading/grade/evaluate.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import losesFalsy from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/loses-falsy-values.ts'
import oneWay from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/one-way-merge.ts'
import repeats from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/repeat-changes-digest.ts'
import stale from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/stale-digest.ts'
import threeWayExchange from '../../../../solutions/2-gossip-protocol/4-anti-entropy/variants/three-legs.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, testScenarios } from '../../../support/task-grading.ts'
import { exactDigest } from './syncer.ts'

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
const fastScenarios = grader.scenarios.filter(({ name }) => !['many', 'three-differ'].includes(name))

testScenarios(grader, { 'a three-message exchange': threeWayExchange }, { scenarios: fastScenarios })

describe('the scripted scenario', () => {
  const plan = buildScenarioPlan(grader, 'talk')

  it.each<[string, ProgramMain, string[]]>([
    ['no mistake in a correct program', threeWayExchange, []],
    ['no mistake in a program that merges requests but not replies', oneWay, []],
    ['a stale digest', stale, ['stale-digest']],
    ['a digest that counts duplicates', repeats, ['repeat-changes-digest']],
    ['the loss of 0 and ""', losesFalsy, ['loses-falsy-values']],
  ])('detects %s', (_, main, slugs) => {
    expect(detectMistakes(grader, simulateProgram(main, plan))).toEqual(slugs)
  })

  /** The core of a `digest_sync` handler. `merge` stores the incoming values and returns how many were new. */
  type Sync = (digestMatches: () => boolean, merge: () => number) => { match: boolean; transferred: number }
  const createProgram =
    (sync: Sync): ProgramMain =>
    (node) => {
      const seen = installBroadcastHandlers(node)
      const digest = () => exactDigest([...seen])
      node.on('digest', () => ({ type: 'digest_ok', digest: digest(), count: seen.size }))
      node.on('digest_sync', ({ remote_digest, remote_messages }) => {
        const merge = () => {
          const before = seen.size
          for (const value of remote_messages ?? []) seen.add(value)
          return seen.size - before
        }
        const result = sync(() => remote_digest === digest(), merge)
        return { type: 'digest_sync_ok', ...result, ...(result.match ? {} : { local_messages: [...seen] }) }
      })
    }
  const findFailures = (main: ProgramMain) =>
    evaluateRun(grader, simulateProgram(main, plan)).findings.filter(isRequiredFailure)

  it.each<[string, Sync, object[]]>([
    [
      'accepts comparing before merging',
      (digestMatches, merge) =>
        digestMatches() ? { match: true, transferred: 0 } : { match: false, transferred: merge() },
      [],
    ],
    [
      'rejects merging before comparing',
      (digestMatches, merge) => {
        const transferred = merge()
        return { match: digestMatches(), transferred }
      },
      [{ actual: { type: 'digest_sync_ok', match: false, transferred: 2 } }],
    ],
    [
      'rejects merging when the digests match',
      (digestMatches, merge) => {
        const match = digestMatches()
        const transferred = merge()
        return { match, transferred: match ? 0 : transferred }
      },
      [{ actual: { type: 'read_ok', messages: [1, '1', 'new', 7] } }],
    ],
  ])('%s', (_, sync, failures) => {
    expect(findFailures(createProgram(sync)).map(({ finding }) => finding)).toMatchObject(failures)
  })
})
