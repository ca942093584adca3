import { describe, expect, it } from 'vitest'
import { orSet as setSpec } from '../../../../exercises/5-beyond-the-track/3-orset/grader/checks.ts'
import { checkSetConvergence } from '../../../../lib/rules/checks/sets/set-checks.ts'
import { judgeElements } from '../../../../lib/rules/checks/sets/set-model.ts'
import { partition, partitionBetween } from '../../../../lib/rules/scenarios/partitions.ts'
import { elementsObserver as observe } from '../../../../lib/rules/scenarios/replicas.ts'
import removesConcurrentAdds from '../../../../solutions/5-beyond-the-track/3-orset/mistakes/removes-concurrent-adds.ts'
import orSet from '../../../../solutions/5-beyond-the-track/3-orset/solution.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'

type Update = [at: number, node: string, type: 'add' | 'remove']

const split = partition('p', 7000, 8000, partitionBetween(['n1'], ['n2']))

function simulate(main: ProgramMain, updates: Update[], until = 14_000) {
  const operations = updates.map(([at, node, type], index) => ({
    at,
    node,
    client: `c${index + 1}`,
    body: { type, element: 7 },
  }))
  return simulateProgram(main, { operations, faults: [split], contract: {}, observe, until })
}

const concurrentAdd: Update[] = [
  [10, 'n1', 'add'],
  [7100, 'n2', 'add'],
  [7500, 'n1', 'remove'],
]

describe('the OR-Set model', () => {
  it.each<[string, Update[], string | undefined]>([
    ['keeps an add that no message could have carried to the remove', concurrentAdd, 'present'],
    [
      "cancels a node's own add",
      [
        [10, 'n1', 'add'],
        [20, 'n1', 'remove'],
      ],
      'absent',
    ],
    [
      'cancels the only add that explains a read',
      [
        [10, 'n1', 'add'],
        [1000, 'n2', 'remove'],
      ],
      'absent',
    ],
    [
      'cancels adds that had time to converge',
      [
        [10, 'n1', 'add'],
        [10, 'n2', 'add'],
        [6000, 'n2', 'remove'],
      ],
      'absent',
    ],
    [
      'leaves an add that may be in flight undecided',
      [
        [10, 'n1', 'add'],
        [10, 'n2', 'add'],
        [1000, 'n2', 'remove'],
      ],
      undefined,
    ],
  ])('%s', (_, updates, outcome) => {
    expect(judgeElements(simulate(orSet, updates), setSpec)).toMatchObject([{ outcome, deviations: [] }])
  })
})

describe('checkSetConvergence', () => {
  it('points at the message that made a replica deviate from the model', () => {
    expect(checkSetConvergence(simulate(removesConcurrentAdds, concurrentAdd), setSpec)).toMatchObject({
      reason: 'add-lost',
      steps: expect.arrayContaining([
        expect.objectContaining({ kind: 'deliver', link: { from: 'n1', to: 'n2' }, isCause: true }),
      ]),
    })
  })

  it('skips a run that ends before the deadline', () => {
    expect(checkSetConvergence(simulate(removesConcurrentAdds, concurrentAdd, 12_000), setSpec).kind).toBe(
      'skipped',
    )
  })
})
