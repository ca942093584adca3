import { expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/5-tuning/grader.ts'
import solution from '../../../../solutions/2-gossip-protocol/5-tuning/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import { setUpMutants } from '../../../support/mutants.ts'

const loadTask = await setUpMutants()

it("sweeps the program's own settings", async () => {
  const { table } = await measureDebrief(grader, solution)
  // 25 nodes send K messages per interval, for 10% longer than a load of 100 requests/s.
  const predict = (fanout: number, intervalMs: number) => (25 * fanout * 1.1 * 10) / intervalMs
  const settings = [
    [8, 110],
    [2, 200],
    [4, 200],
    [8, 200],
    [2, 50],
    [4, 50],
    [8, 50],
  ] as const
  expect(table.rows.map(([, , cost]) => cost)).toEqual(
    settings.map(([fanout, intervalMs]) => expect.closeTo(predict(fanout, intervalMs), 0)),
  )
  const medians = table.rows.map(([, , , median]) => Number(median))
  expect(medians.slice(1)).toEqual(medians.slice(1).sort((a, b) => b - a))
  // D and E send equally many messages, but a longer interval puts more values in each.
  const [, , , slowRounds, fastRounds] = table.rows.map((row) => Number(row[5]))
  expect(slowRounds).toBeGreaterThan(1.5 * Number(fastRounds))
})

it('leaves the star within reach of a hub', async () => {
  const [evaluation] = await (await loadTask('2.5')).gradeMutant('variants/hub.ts', '', '', 'load')
  expect(evaluation?.findings.find(({ check }) => check.id === 'low-cost')?.finding.kind).toBe('holds')
})
