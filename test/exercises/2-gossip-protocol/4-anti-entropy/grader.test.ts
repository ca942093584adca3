import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader.ts'
import { evaluateRun, isRequiredFailure } from '../../../../lib/grading/grade/evaluate.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import losesFalsy from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/loses-falsy-values.ts'
import oneWay from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/one-way-merge.ts'
import repeats from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/repeat-changes-digest.ts'
import stale from '../../../../solutions/2-gossip-protocol/4-anti-entropy/mistakes/stale-digest.ts'
import threeLegs from '../../../../solutions/2-gossip-protocol/4-anti-entropy/variants/three-legs.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes, testScenarios } from '../../../support/task-grading.ts'

/**
 * P(some of ten nodes lacks a value after so many rounds), by splitting: of many copies those that are done are
 * replaced by copies of those that are not, and the shares left over multiplied. In a round every node has one
 * exchange with a random other, and both learn what the other held when the round began.
 */
function missed(rounds: number, random: Rng): number {
  const copies = 4000
  const all = 2 ** 10 - 1
  let states = new Array<number>(copies).fill(1)
  let chance = 1
  for (let round = 0; round < rounds; round++) {
    const open = states.map((informed) => exchanged(informed, random)).filter((informed) => informed !== all)
    chance *= open.length / copies
    if (open.length === 0) return 0
    states = states.map(() => open[Math.floor(random() * open.length)] as number)
  }
  return chance
}

/** Nodes are bits. */
function exchanged(informed: number, random: Rng): number {
  let after = informed
  for (let node = 0; node < 10; node++) {
    const other = (node + 1 + Math.floor(random() * 9)) % 10
    const either = ((informed >> node) | (informed >> other)) & 1
    after |= (either << node) | (either << other)
  }
  return after
}

it('leaves time for enough exchanges: eight rounds miss less than once in 10⁷', () => {
  expect(missed(8, createRng(1, 'exchanges'))).toBeLessThan(1e-7)
  expect(missed(3, createRng(1, 'exchanges'))).toBeGreaterThan(0.01)
})

// Those with 2,000 values are left to the author's proof: here they would take longer than all the rest.
const quick = grader.scenarios.filter(({ name }) => !['many', 'three-differ'].includes(name))

testScenarios(grader, { 'a plain program': threeLegs }, { scenarios: quick })

describe('the talk', () => {
  const talk = buildScenarioPlan(grader, 'talk')

  it.each<[string, ProgramMain, string[]]>([
    ['nothing of a right program', threeLegs, []],
    ['nothing of one that forgets nothing that a client sends', oneWay, []],
    ['a digest that is kept', stale, ['stale-digest']],
    ['a digest in which values count twice', repeats, ['repeat-changes-digest']],
    ['the loss of 0 and ""', losesFalsy, ['loses-falsy-values']],
  ])('proves %s', (_, main, slugs) => {
    expect(detectMistakes(grader, simulateProgram(main, talk))).toEqual(slugs)
  })

  /** Answers by one function, which gets the digest and the values that came, and takes them in when it calls `learn`. */
  type Sync = (isOwn: () => boolean, learn: () => number) => { match: boolean; transferred: number }
  const syncing =
    (sync: Sync): ProgramMain =>
    (node) => {
      const seen = new Set<number | string>()
      const digest = () =>
        [...seen]
          .map((value) => JSON.stringify(value))
          .sort()
          .join()
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
      node.on('digest', () => ({ type: 'digest_ok', digest: digest(), count: seen.size }))
      node.on('digest_sync', ({ remote_digest, remote_messages }) => {
        const learn = () => {
          const before = seen.size
          for (const value of remote_messages ?? []) seen.add(value)
          return seen.size - before
        }
        const said = sync(() => remote_digest === digest(), learn)
        return { type: 'digest_sync_ok', ...said, ...(said.match ? {} : { local_messages: [...seen] }) }
      })
    }
  const judged = (main: ProgramMain) =>
    evaluateRun(grader, simulateProgram(main, talk)).findings.filter(isRequiredFailure)

  it.each<[string, Sync, RegExp | undefined]>([
    [
      'that compares, and then merges',
      (isOwn, learn) => (isOwn() ? { match: true, transferred: 0 } : { match: false, transferred: learn() }),
      undefined,
    ],
    [
      'that merges, and then compares',
      (isOwn, learn) => {
        const transferred = learn()
        return { match: isOwn(), transferred }
      },
      /when the request came the digest was not that of what the node held|very digest/,
    ],
    [
      'that merges where the digest is its own',
      (isOwn, learn) => {
        const match = isOwn()
        const transferred = learn()
        return { match, transferred: match ? 0 : transferred }
      },
      /had the node's own digest, and then nothing changes/,
    ],
  ])('judges a program %s', (_, sync, text) => {
    const failed = judged(syncing(sync)).map(({ finding }) =>
      finding.kind === 'fails' ? finding.message : '',
    )
    if (text === undefined) expect(failed).toEqual([])
    else expect(failed.join()).toMatch(text)
  })
})
