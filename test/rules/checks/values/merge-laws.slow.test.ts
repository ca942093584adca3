import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { shrinkFailure } from '../../../../lib/grading/shrink/shrink.ts'
import { checkMergeLaws, findMergeViolation } from '../../../../lib/rules/checks/values/merge-laws.ts'
import type { Check } from '../../../../lib/rules/grader/grader.ts'
import { permutations, withDuplicates } from '../../../../lib/rules/scenarios/isolated.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { expectFailure } from '../../../support/finding.ts'
import { task } from '../../../support/first-task.ts'
import { createTestGrader } from '../../../support/grader.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createFakeBundle, createInProcessSandbox } from '../../../support/in-process-sandbox.ts'
import {
  arbitraryStates,
  buggyReplicas,
  buildMergePlan,
  correctReplicas,
  mergeLaws,
  runIsolated,
} from '../../../support/replicas.ts'
import { simulateProgram } from '../../../support/run.ts'

const checkHistories = (main: ProgramMain, histories: Value[][][]) =>
  checkMergeLaws(runIsolated(main, histories), mergeLaws)

/** Every permutation of the updates, with and without duplicates, plus all of them as one merge. */
const allHistories = (updates: Value[][]) => [
  ...permutations(updates),
  ...permutations(updates).map((order, i) => withDuplicates(createRng(i, 'repeats'), order, 2)),
  [updates.flat()],
]

const fourUpdates: Value[][] = [['+a'], ['-a', 1], [1, 2], [3]]

describe('four updates in every order, with duplicates', () => {
  it.each(Object.entries(correctReplicas))('pass for %s', (_, main) => {
    expect(checkHistories(main, allHistories(fourUpdates))).toEqual({ kind: 'holds' })
  })
})

describe('arbitrary updates in every order, with duplicates', () => {
  const settings = { numRuns: 40 }

  it.each(Object.entries(correctReplicas))('never fail for %s', async (_, main) => {
    await fc.assert(
      fc.property(arbitraryStates, (updates) => {
        expect(checkHistories(main, allHistories(updates)).kind).not.toBe('fails')
      }),
      settings,
    )
  })

  it.each(Object.entries(buggyReplicas))('produce a counterexample for %s', async (_, main) => {
    const result = fc.assert(
      fc.property(arbitraryStates, (updates) => checkHistories(main, allHistories(updates)).kind !== 'fails'),
      settings,
    )
    await expect(result).rejects.toMatchObject({
      cause: { message: expect.stringContaining('returning false') },
    })
  })
})

describe('a violation', () => {
  const keepLastUpdate = buggyReplicas['last merge wins'] as ProgramMain

  it('of commutativity includes both states and their updates', () => {
    const updates = [['x', 'y'], ['z']]
    const finding = expectFailure(checkHistories(keepLastUpdate, [updates, updates.toReversed()]))
    expect(finding).toMatchObject({ reason: 'not-commutative', at: 20 })
    expect(finding.message).toContain('n1 has ["z"] but n2 has ["x","y"]')
    expect(finding.steps.map(({ node }) => node)).toEqual(['n1', 'n2', 'n1', 'n2'])
  })

  it('is reported with the fewest possible updates', () => {
    const { violation } = findMergeViolation(
      runIsolated(keepLastUpdate, [
        [[1], [2], [3]],
        [[2], [1], [3]],
      ]),
      mergeLaws,
    )
    expect([violation?.first.steps.length, violation?.second.steps.length]).toEqual([2, 2])
  })

  it('of idempotence needs only one replica', () => {
    expect(checkHistories(buggyReplicas['a count'] as ProgramMain, [[[1], [1]]])).toMatchObject({
      reason: 'not-idempotent',
      steps: [{ node: 'n1' }, { node: 'n1' }],
    })
  })

  it('of associativity is reported when only the grouping differs', () => {
    const keepFirstElement: ProgramMain = (node) => {
      let state: Value[] = []
      node.on('merge', ({ elements }) => {
        state = [...new Set([...state, ...elements.slice(0, 1)])].sort()
        return { type: 'merge_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', elements: state }))
    }
    expect(checkHistories(keepFirstElement, [[[1, 2]], [[1], [2]]])).toMatchObject({
      reason: 'not-associative',
    })
  })
})

describe('the check is skipped', () => {
  const neverReply: ProgramMain = (node) => {
    node.on('merge', () => undefined)
    node.on('read', () => ({ type: 'read_ok', elements: [] }))
  }
  const gossiping: ProgramMain = (node) => {
    ;(correctReplicas['a union'] as ProgramMain)(node)
    node.every(20, () => {
      for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [] })
    })
  }

  it("when updates aren't acknowledged", () => {
    expect(checkHistories(neverReply, allHistories(fourUpdates)).kind).toBe('skipped')
  })

  it('when replicas communicate', () => {
    const plan = { ...buildMergePlan(allHistories([[1], [2]])), faults: [] }
    expect(checkMergeLaws(simulateProgram(gossiping, plan), mergeLaws).kind).toBe('skipped')
  })

  it('when no two replicas got the same updates', () => {
    expect(checkHistories(buggyReplicas['last merge wins'] as ProgramMain, [[[1]], [[2]]]).kind).toBe(
      'skipped',
    )
  })
})

describe('shrinking', () => {
  const check: Check = {
    id: 'laws',
    name: 'Merge laws',
    scenarios: ['test'],
    modes: [],
    evaluate: (run) => checkMergeLaws(run, mergeLaws),
  }
  const grader = createTestGrader([], { checks: [check] })

  it.each(Object.entries(buggyReplicas))(
    'reduces a violation by %s to at most two replicas and four updates',
    async (_, main) => {
      const sandbox = createInProcessSandbox({
        buggy: main,
        correct: correctReplicas['a union'] as ProgramMain,
      })
      const run = runIsolated(main, allHistories(fourUpdates))
      const shrunk = await shrinkFailure({
        task,
        grader,
        check,
        failingRun: { run, finding: expectFailure(check.evaluate(run)) },
        sandbox,
        program: createFakeBundle('buggy'),
        reference: createFakeBundle('correct'),
        onShrink() {},
      })
      const { nodes, operations } = shrunk.run.trace.plan
      const items = operations.flatMap(({ body }) => body.elements as Value[])
      expect(nodes.length).toBeLessThanOrEqual(2)
      expect(operations.length).toBeLessThanOrEqual(4)
      expect(new Set(items).size).toBeLessThanOrEqual(4)
    },
  )
})
