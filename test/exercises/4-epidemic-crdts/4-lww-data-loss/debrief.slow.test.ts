import { expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import solution from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'

it('shows an acknowledged write that is lost in lww mode and kept in vv mode', async () => {
  const { summary, table } = await measureDebrief(grader, solution)
  expect(summary).toContain('lost "milk" in lww mode, and kept both writes in vv mode')
  expect(table.rows.map((row) => row.at(-1))).toEqual(['milk', 'nothing'])
})

it('reports what the program did', async () => {
  const ignoresMode: ProgramMain = (node) => {
    solution(node)
    node.on('set_mode', () => ({ type: 'set_mode_ok' }))
  }
  const { summary } = await measureDebrief(grader, ignoresMode)
  expect(summary).toContain('kept both writes in lww mode')
})
