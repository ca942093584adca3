import { expect, it } from 'vitest'
import { timeReduction } from '../../../lib/grading/shrink/time-reduction.ts'
import { broadcast, createPlan, read } from '../../support/run.ts'

const plan = createPlan({
  faults: [{ kind: 'partition', name: 'p', from: 100, to: 30_200, links: [{ from: ['n1'], to: ['n2'] }] }],
  operations: [broadcast(200, 'n1', 7), read(35_700, 'n2')],
  until: 36_000,
})

it('shortens a long fault, and keeps the time to converge after it', () => {
  expect(timeReduction.count(plan)).toBe(1)
  expect(timeReduction.keep(plan, () => false)).toMatchObject([
    { faults: [{ from: 100, to: 10_200 }], operations: [{ at: 200 }, { at: 15_700 }], until: 16_000 },
  ])
})

it('leaves the time before the final reads alone if there is no fault', () => {
  expect(timeReduction.count({ ...plan, faults: [] })).toBe(0)
})
