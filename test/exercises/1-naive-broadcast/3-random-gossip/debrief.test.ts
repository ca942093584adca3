import { expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/3-random-gossip/grader.ts'
import tree from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import gossipsOnce from '../../../../solutions/1-naive-broadcast/3-random-gossip/mistakes/gossips-once.ts'
import pushForever from '../../../../solutions/1-naive-broadcast/3-random-gossip/variants/push-forever.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it('separates the messages that spread a value from the later ones', async () => {
  const [tree0, endless, tree20, endless20] = (await measureDebrief(grader, pushForever, tree)).table.rows
  const [, quiet] = (await measureDebrief(grader, gossipsOnce, tree)).table.rows
  expect(tree0).toEqual(['our 1.2 tree', 0, 1, 80, 24, 0])
  expect(tree20?.[2]).toBeLessThan(1)
  expect(endless20?.[2]).toBe(1)
  expect(endless?.[5]).toBeGreaterThan(Number(endless?.[4]))
  expect(quiet?.[5]).toBeLessThan(25)
})
