import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import tree from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { allNeighbors, createForwardingProgram } from '../../../support/tree-programs.ts'

it('counts the forwards of the program that was graded', async () => {
  const skipping = await measureDebrief(grader, solution)
  const echoing = await measureDebrief(
    grader,
    createForwardingProgram(allNeighbors, undefined, { echoes: true }),
  )
  // The grid has 25 nodes and 40 edges.
  expect(skipping.table.rows[1]).toEqual(['5×5 grid', 40, 24, 56, 1 - 24 / 56])
  expect(echoing.table.rows[1]).toEqual(['5×5 grid', 40, 24, 80, 0.7])
})

it('blames the edges only if they raised the cost', async () => {
  expect((await measureDebrief(grader, solution)).summary).toContain('more links')
  expect((await measureDebrief(grader, tree)).summary).not.toContain('more links')
})
