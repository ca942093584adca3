import { expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { createChainProgram } from './fixtures.ts'

it("reports the share of deliveries that the program's gossip made", async () => {
  const [faultFree, crashes] = (await measureDebrief(grader, solution)).table.rows
  expect(faultFree?.slice(1, 3)).toEqual([1, 0])
  expect(crashes?.[2]).toBeGreaterThan(0)
  expect((await measureDebrief(grader, createChainProgram({}))).table.rows[1]?.[2]).toBe(0)
})
