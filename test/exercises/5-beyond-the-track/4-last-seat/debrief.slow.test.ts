import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/4-last-seat/grader/grader.ts'
import fixedShares from '../../../../solutions/5-beyond-the-track/4-last-seat/mistakes/no-rebalancing.ts'
import ledger from '../../../../solutions/5-beyond-the-track/4-last-seat/variants/gossiped-ledger.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'

it('counts the buyers that the program turned away', async () => {
  const countTurnedAway = async (main: ProgramMain) =>
    (await measureDebrief(grader, main)).table.rows.map((row) => row.at(-1))
  expect(await countTurnedAway(ledger)).toEqual([0, 0, 40])
  expect(await countTurnedAway(fixedShares)).toEqual([0, 40, 40])
})
