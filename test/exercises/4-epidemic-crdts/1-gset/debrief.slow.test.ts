import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import overwrites from '../../../../solutions/4-epidemic-crdts/1-gset/mistakes/merge-overwrites-set.ts'
import solution from '../../../../solutions/4-epidemic-crdts/1-gset/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it("shows the results of the program's own merge", async () => {
  const union = await measureDebrief(grader, solution)
  expect(union.table.rows.map((row) => row.slice(0, 3))).toEqual([
    ['commutative', 'A+B = {1,2,3}', 'B+A = {1,2,3}'],
    ['associative', '(A+B)+C = {1,2,3,4}', 'A+(B+C) = {1,2,3,4}'],
    ['idempotent', 'A+B = {1,2,3}', 'A+B+B = {1,2,3}'],
  ])
  const overwrite = await measureDebrief(grader, overwrites)
  expect(overwrite.table.rows[0]?.slice(1, 3)).toEqual(['A+B = {2,3}', 'B+A = {1,2}'])
  expect(overwrite.summary).not.toBe(union.summary)
})
