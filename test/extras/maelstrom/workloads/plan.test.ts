import { expect, it } from 'vitest'
import { buildTestPlan } from '../../../../lib/extras/maelstrom/workloads/plan.ts'
import { toTestSettings } from '../../../../lib/extras/maelstrom/workloads/settings.ts'

// The expected values come from Maelstrom's core.clj and its workloads.

const plan = (workload: string, options = {}) => buildTestPlan(toTestSettings({ workload, ...options }))

it('numbers nodes from n1 by default, and from n0 with --node-count', () => {
  expect(plan('echo').nodes).toEqual(['n1', 'n2', 'n3', 'n4', 'n5'])
  expect(plan('echo', { nodeCount: 2 }).nodes).toEqual(['n0', 'n1'])
})

it.each([
  ['g-counter', 1 / 3],
  ['pn-counter', 1 / 2],
])("mixes %s's adds and reads", (workload, share) => {
  const { operations } = plan(workload, { rate: 500 })
  expect(operations.filter(({ body }) => body.type === 'add').length / operations.length).toBeCloseTo(
    share,
    1,
  )
})

it('broadcasts consecutive integers', () => {
  const values = plan('broadcast').operations.flatMap(({ body }) => body.message ?? [])
  expect(values.slice(0, 6)).toEqual([0, 1, 2, 3, 4, 5])
})

it("lists a grid's neighbors in the order below, above, right and left", () => {
  expect(plan('broadcast', { nodeCount: 9 }).topology?.n4).toEqual(['n7', 'n1', 'n5', 'n3'])
})
