import { expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/grader.ts'
import noMerge from '../../../../solutions/3-topology-aware-gossip/4-partition-simulation/mistakes/no-merge-after-heal.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/4-partition-simulation/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it("shows the program's two sides diverging, and whether they merge", async () => {
  expect((await measureDebrief(grader, solution)).table.rows.map(([, ...reads]) => reads)).toEqual([
    ['[11]', '[11]'],
    ['[11, 22]', '[11, 33]'],
    ['[11, 22, 33]', '[11, 22, 33]'],
  ])
  const { summary, table } = await measureDebrief(grader, noMerge)
  expect(table.rows[2]).toEqual(['after healing', '[11, 22]', '[11, 33]'])
  expect(summary).toContain("hadn't always merged")
})
