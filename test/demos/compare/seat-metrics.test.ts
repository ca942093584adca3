import { expect, it } from 'vitest'
import { buysAt, planSale } from '../../../exercises/5-beyond-the-track/4-last-seat/grader/scenarios.ts'
import seats from '../../../exercises/study/comparisons/8-seats.ts'
import { simulateProgram } from '../../support/run.ts'

it('counts sales, and only the rejections before the 50th', () => {
  // Of 60 buyers, the first 3 and the last 5 are rejected at once. The others wait 10 or 30 ms, in turn.
  const run = simulateProgram(
    (node) => {
      let buyers = 0
      node.on('open', () => ({ type: 'open_ok' }))
      node.on('buy', (_, request) => {
        if (++buyers <= 3 || buyers > 55) throw node.error(11)
        node.after(buyers % 2 === 0 ? 10 : 30, () => node.reply(request, { type: 'buy_ok' }))
      })
    },
    planSale(50, buysAt(['n1'], 100, 6050, 100), { nodes: ['n1'] }),
  )
  const figures = seats.trials[0]?.metrics.map(({ id, measure }) => [id, measure(run)]) ?? []
  expect(Object.fromEntries(figures)).toEqual({ sold: 52, oversold: 2, rejectedEarly: 3, meanWaitMs: 20 })
})
