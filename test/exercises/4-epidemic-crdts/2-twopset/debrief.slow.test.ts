import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createTwoPhaseSet } from './two-phase-set.ts'

it("measures the program's own tombstones", async () => {
  const kept = await measureDebrief(grader, createTwoPhaseSet())
  expect(kept.summary).toMatch(/largest message after healing was .* for 1 removed element and .* for 100/)
  expect(kept.table.rows.map(([, , returned]) => returned)).toEqual([0, 0, 0])
  const deleted = await measureDebrief(grader, createTwoPhaseSet({ hardDelete: 'always' }))
  expect(deleted.table.rows.map(([, , returned]) => returned)).toEqual([1, 10, 100])
})
