import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import roundRobin from '../../../../solutions/5-beyond-the-track/1-swim/variants/round-robin.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it("reports the program's own load and detection times", async () => {
  const swim = await measureDebrief(grader, roundRobin)
  const silent = await measureDebrief(grader, (node: Node) => {
    const members = node.nodeIds.map((id) => ({ node: id, state: 'alive', incarnation: 0 }))
    node.on('members', () => ({ type: 'members_ok', members }))
  })
  expect(swim.table.rows.at(-1)).toEqual([30, 2, 29, expect.any(Number)])
  expect(swim.summary).toContain('but none dropped it')
  expect(silent.table.rows.at(-1)).toEqual([30, 0, 29, 'over 5 s'])
  expect(silent.summary).toContain('no peer suspected the stalled node')
  expect(silent.summary).toContain('Noticing a crash took over 5 s')
})
