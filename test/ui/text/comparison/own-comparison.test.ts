import { expect, it } from 'vitest'
import type { OwnProgramRow } from '../../../../lib/demos/compare/own-programs.ts'
import { renderOwnComparison } from '../../../../lib/ui/text/comparison/own-comparison.ts'
import { plainStyle } from '../../style.ts'

const createRow = (task: string, messagesPerValue: number, medianMs: number | null): OwnProgramRow => ({
  task,
  slug: 'partition-simulation',
  result: {
    messagesPerValue,
    bytesPerValue: 32_200,
    medianMs,
    delivered: { loss: 1, crash: 0.999, partition: null },
  },
})
const rows = [createRow('1.1', 10, 1000), createRow('1.2', 100, 10), createRow('2.1', 30, null)]
const render = (width: number) =>
  renderOwnComparison(
    { seed: 1, rows: [...rows, { task: '2.3', slug: 'timer', result: null }] },
    plainStyle(width),
  )

it('lists every program, and never rounds a loss up to a pass', () => {
  const text = render(80).join('\n')
  expect(text).toMatch(/A +1\.1 partition-simulation +10 +32\.2 kB +1 s +✓ +>99% +error/)
  expect(text).toMatch(/C +2\.1 .* never/)
  expect(text).toMatch(/D +2\.3 timer +error/)
})

it('plots latency upward and cost to the right, for the programs that delivered', () => {
  const plot = render(80).filter((line) => line.includes('│'))
  expect(plot[0]).toMatch(/^ +1 s │A$/)
  expect(plot.at(-1)).toMatch(/^ +10 ms │ {61}B$/)
  expect(plot.join()).not.toMatch(/[CD]/)
})

it.each([30, 40, 60, 80])('fits in %i columns', (width) => {
  expect(Math.max(...render(width).map((line) => line.length))).toBeLessThanOrEqual(width)
})
