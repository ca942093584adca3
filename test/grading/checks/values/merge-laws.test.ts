import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  checkMergeLaws,
  describeViolatedLaw,
  findMergeViolation,
} from '../../../../lib/grading/checks/values/merge-laws.ts'
import type { Check, Grader } from '../../../../lib/grading/grade/grader.ts'
import { shrinkFailure } from '../../../../lib/grading/grade/shrink.ts'
import { permutations, withDuplicates } from '../../../../lib/grading/scenarios/isolated.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { expectFailure } from '../../../support/finding.ts'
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

const judge = (main: ProgramMain, histories: Value[][][]) =>
  checkMergeLaws(runIsolated(main, histories), mergeLaws)

/** Every order of these states, once as it is and once with repetitions, and all of them as one. */
const everyHistory = (from: Value[][]) => [
  ...permutations(from),
  ...permutations(from).map((order, place) => withDuplicates(createRng(place, 'repeats'), order, 2)),
  [from.flat()],
]

const four: Value[][] = [['+a'], ['-a', 1], [1, 2], [3]]

describe('four updates in every order, with repetitions', () => {
  it.each(Object.entries(correctReplicas))('leave no trace of it in %s', (_, main) => {
    expect(judge(main, everyHistory(four))).toEqual({ kind: 'holds' })
  })

  it.each(Object.entries(buggyReplicas))('find out %s', (_, main) => {
    expect(judge(main, everyHistory(four)).kind).toBe('fails')
  })
})

describe('any states, in any order, with any repetitions', () => {
  const settings = { numRuns: 40, seed: 20_261_123 }

  it.each(Object.entries(correctReplicas))('are lawful merged by %s', (_, main) => {
    fc.assert(
      fc.property(arbitraryStates, (from) => {
        expect(judge(main, everyHistory(from)).kind).not.toBe('fails')
      }),
      settings,
    )
  })

  it.each(Object.entries(buggyReplicas))('come to a clash merged by %s', (_, main) => {
    const found = fc.check(
      fc.property(arbitraryStates, (from) => judge(main, everyHistory(from)).kind !== 'fails'),
      settings,
    )
    expect(found.failed).toBe(true)
  })
})

describe('a clash', () => {
  const told = (main: ProgramMain, histories: Value[][][]) => {
    const { message, chain } = expectFailure(judge(main, histories))
    return [message, ...(chain ?? [])]
  }
  const last = buggyReplicas['what came last'] as ProgramMain

  it('is told with what went in and what is shown', () => {
    expect(
      told(last, [
        [['x', 'y'], ['z']],
        [['z'], ['x', 'y']],
      ]),
    ).toEqual([
      'n1 took merge ["x","y"], then merge ["z"] and shows ["z"]; n2 took merge ["z"], then merge ["x","y"] and shows ["x","y"]. The same went into both, and they were cut off from each other. The order must not matter: merging is commutative, and associative.',
      'n1 took merge ["x","y"] at 10 ms and showed ["x","y"] then.',
      'n1 took merge ["z"] at 20 ms and showed ["z"] then.',
      'n2 took merge ["z"] at 10 ms and showed ["z"] then.',
      'n2 took merge ["x","y"] at 20 ms and showed ["x","y"] then.',
    ])
  })

  it('is looked for at every moment, and the one that needs least is told', () => {
    const { violation } = findMergeViolation(
      runIsolated(last, [
        [[1], [2], [3]],
        [[2], [1], [3]],
      ]),
      mergeLaws,
    )
    expect([violation?.first.steps.length, violation?.second.steps.length]).toEqual([2, 2])
  })

  it('may be of a replica with itself', () => {
    const { violation } = findMergeViolation(
      runIsolated(buggyReplicas['a count'] as ProgramMain, [[[1], [1]]]),
      mergeLaws,
    )
    expect(
      violation && [violation.first.node, violation.second.node, describeViolatedLaw(violation)],
    ).toEqual(['n1', 'n1', 'How often it comes must not matter: merging is idempotent.'])
  })

  it('of portions alone is told as that', () => {
    const shortest: ProgramMain = (node) => {
      let held: Value[] = []
      node.on('merge', ({ elements }) => {
        held = [...new Set([...held, ...elements.slice(0, 1)])].sort()
        return { type: 'merge_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', elements: held }))
    }
    expect(expectFailure(judge(shortest, [[[1, 2]], [[1], [2]]])).message).toContain(
      'In which portions it comes must not matter',
    )
  })
})

describe('nothing is compared', () => {
  const silent: ProgramMain = (node) => {
    node.on('merge', () => undefined)
    node.on('read', () => ({ type: 'read_ok', elements: [] }))
  }
  const gossiping: ProgramMain = (node) => {
    ;(correctReplicas['a union'] as ProgramMain)(node)
    node.every(20, () => {
      for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [] })
    })
  }

  it('where updates are not acknowledged', () => {
    expect(judge(silent, everyHistory(four)).kind).toBe('idle')
  })

  it('where replicas hear of each other', () => {
    const plan = { ...buildMergePlan(everyHistory([[1], [2]])), faults: [] }
    expect(checkMergeLaws(simulateProgram(gossiping, plan), mergeLaws).kind).toBe('idle')
  })

  it('where no two of them took the same', () => {
    expect(judge(buggyReplicas['what came last'] as ProgramMain, [[[1]], [[2]]]).kind).toBe('idle')
  })
})

describe('made smaller', () => {
  const check: Check = {
    ...{ id: 'laws', name: 'Merging is lawful', required: true, scenarios: ['isolated'] },
    evaluate: (ran) => checkMergeLaws(ran, mergeLaws),
  }
  const grader: Grader = {
    contract: {},
    featuredScenario: '',
    writeType: 'merge',
    scenarios: [],
    checks: [check],
    mistakes: [],
  }

  it.each(Object.entries(buggyReplicas))(
    'a clash of %s is of two replicas at most, and of few updates',
    async (_, main) => {
      const sandbox = createInProcessSandbox({
        broken: main,
        right: correctReplicas['a union'] as ProgramMain,
      })
      const failing = {
        run: runIsolated(main, everyHistory(four)),
        finding: expectFailure(judge(main, everyHistory(four))),
      }
      const small = await shrinkFailure({
        ...{ grader, check, failingRun: failing, sandbox },
        ...{ program: createFakeBundle('broken'), reference: createFakeBundle('right') },
        onShrink() {},
      })
      const { nodes, operations } = small.run.trace.plan
      const items = operations.flatMap(({ body }) => body.elements as Value[])
      expect(nodes.length).toBeLessThanOrEqual(2)
      expect(operations.length).toBeLessThanOrEqual(4)
      expect(new Set(items).size).toBeLessThanOrEqual(4)
    },
  )
})
