import { expect, it } from 'vitest'
import grader from '../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { repairContexts } from '../../../lib/rules/scenarios/versions.ts'
import type { VersionVector } from '../../../lib/simulator/protocol/version-vector.ts'
import { createPlan } from '../../support/run.ts'

type Write = [client: string, key: string, context: VersionVector]

it.each<[string, Write[], VersionVector]>([
  ['a write that is gone', [['c2', 'x', { c1: 1 }]], {}],
  [
    'a write to another key',
    [
      ['c1', 'y', {}],
      ['c2', 'x', { c1: 1 }],
    ],
    {},
  ],
  [
    'too many writes',
    [
      ['c1', 'x', {}],
      ['c2', 'x', { c1: 3 }],
    ],
    { c1: 1 },
  ],
  [
    'a write but not its context',
    [
      ['c1', 'x', {}],
      ['c2', 'x', { c1: 1 }],
      ['c3', 'x', { c2: 1 }],
    ],
    {},
  ],
])('lowers a context that includes %s', (_, writes, expected) => {
  const operations = writes.map(([client, key, context], at) => ({
    at,
    client,
    node: 'n1',
    body: { type: 'vv_write', key, value: at, context },
  }))
  expect(repairContexts(createPlan({ operations })).operations.at(-1)?.body.context).toEqual(expected)
})

it("changes none of 4.4's own plans", () => {
  for (const { plan } of planRuns(grader, 1)) expect(repairContexts(plan)).toEqual(plan)
})
