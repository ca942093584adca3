import { expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader/grader.ts'
import gossipWithoutTree from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/shortcuts/gossip-without-tree.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createChainProgram } from './fixtures.ts'

it("reports the share of deliveries that the program's gossip made", async () => {
  const [faultFree, ...faulty] = (await measureDebrief(grader, solution)).table.rows
  expect(faultFree?.slice(1, 3)).toEqual([1, 0])
  for (const row of faulty) expect(row[2]).toBeGreaterThan(0)
  const { table } = await measureDebrief(grader, createChainProgram({}))
  expect(table.rows[2]).toEqual(['two crashes', 1, 0, null])
})

it('credits gossip for its repairs, even if crashes needed none', async () => {
  const { summary, table } = await measureDebrief(grader, gossipWithoutTree)
  expect(table.rows[2]?.slice(0, 3)).toEqual(['two crashes', 1, 0])
  expect(summary).toMatch(/With faults, up to [1-9]/)
})

it('credits gossip for the tree deliveries that follow it', async () => {
  const { table } = await measureDebrief(grader, createChainProgram({ firstType: 'gossip' }))
  expect(table.rows[0]?.slice(0, 3)).toEqual(['no faults', 0, 1])
})
