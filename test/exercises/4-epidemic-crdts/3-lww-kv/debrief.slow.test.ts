import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createLwwStore } from '../../../support/lww-store.ts'

it('shows a slow clock losing to an older write that its node has not seen', async () => {
  const { summary, table } = await measureDebrief(grader, createLwwStore())
  expect(summary).toContain('under 2 of 3 faults')
  expect(table.rows).toEqual([
    ['partition', '1 s', '7 s', 'new'],
    ['clock skew', '11 s', '11.000001 s', 'new'],
    ['both', '11 s', '7 s', 'old'],
  ])
})

it("reports the program's own timestamps", async () => {
  const { summary, table } = await measureDebrief(grader, createLwwStore({ nextTimestamp: (now) => now }))
  expect(summary).toContain('under 1 of 3 faults')
  expect(table.rows[1]).toEqual(['clock skew', '11 s', '7 s', 'old'])
})
