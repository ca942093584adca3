import { expect, it, onTestFinished, vi } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/2-phi-accrual/grader/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import solution from '../../../../solutions/5-beyond-the-track/2-phi-accrual/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'

it('shows that an equally fast timeout is about as accurate as φ, but has to change with the loss rate', async () => {
  // Only the sandbox gives programs a virtual `performance.now()`.
  const clock = vi.spyOn(performance, 'now')
  onTestFinished(() => clock.mockRestore())
  const { table } = await measureDebrief(grader, (node: Node<'5.2'>) => {
    if (node.id === 'n1') clock.mockImplementation(() => node.now())
    solution(node)
  })
  const [reliable = [], lossy = []] = table.rows.filter(([, rule]) => rule === 'φ > 1')
  expect(lossy[4]).toBeGreaterThan(1.5 * Number(reliable[4]))
  for (const [, , , phiFalseAlarms, , timeoutFalseAlarms] of table.rows)
    expect(Math.abs(Number(phiFalseAlarms) - Number(timeoutFalseAlarms))).toBeLessThan(0.03)
})

it('uses the φ that the program reported', async () => {
  const { table } = await measureDebrief(grader, (node: Node) => {
    const phi = Object.fromEntries(node.peers.map((peer) => [peer, 2]))
    node.on('suspicion', () => ({ type: 'suspicion_ok', phi, suspects: [] }))
  })
  expect(table.rows[0]?.slice(1, 4)).toEqual(['φ > 1', null, 1])
  expect(table.rows[1]).toEqual([0, 'φ > 3', null, 0, 'none', 'none'])
})
