import { expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/1-tree-broadcast/grader/grader.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/solution.ts'
import wideTree from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/variants/wide-tree.js'
import { measureDebrief } from '../../../support/debrief.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'

it("puts the program's own tree between a chain and a star", async () => {
  expect((await measureDebrief(grader, solution)).table.rows).toEqual([
    ['line', 2, 99, 49],
    ['yours', 4, 8, 59],
    ['hub', 99, 2, 98],
  ])
  const { table } = await measureDebrief(grader, wideTree as ProgramMain)
  expect(table.rows[1]?.slice(0, 3)).toEqual(['yours', 8, 5])
})
