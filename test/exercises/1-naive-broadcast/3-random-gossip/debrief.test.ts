import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader.ts'
import tree from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import gossipsOnce from '../../../../solutions/1-naive-broadcast/3-random-gossip/mistakes/gossips-once.ts'
import pushForever from '../../../../solutions/1-naive-broadcast/3-random-gossip/variants/push-forever.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it('measures the idle traffic of the program that was graded', async () => {
  const [treeRow, quiet] = (await measureDebrief(grader, gossipsOnce, tree)).table.rows
  const [, endless] = (await measureDebrief(grader, pushForever, tree)).table.rows
  expect(treeRow?.[1]).toBeLessThan(1)
  expect(quiet?.[3]).toBe(0)
  expect([endless?.[1], endless?.[3]]).toEqual([1, 10])
})
