import { expect, it } from 'vitest'
import {
  renderBroadcastFaults,
  renderOwnComparison,
} from '../../../../lib/render/pictures/comparison/own-comparison.ts'
import { createBroadcastRow, createCosts, ownComparison } from '../../own-comparison.ts'
import { plainStyle } from '../../style.ts'

const render = (width: number) => renderOwnComparison(ownComparison, plainStyle(width))

it('lists every program, and never rounds a loss up to a pass', () => {
  const text = render(80).join('\n').replace(/[█-▏]/g, '')
  expect(text).toMatch(/A 1\.1 gossip +10 +32\.2 kB +1 s/)
  expect(text).toMatch(/1\.2 tree +✓ all +✓ all +>99% +✓ all +stopped/)
  expect(text).toMatch(/C 2\.1 .* never/)
  expect(text).toMatch(/D 2\.3 timer +\?/)
  expect(text).toContain('Not measured: 2.3, because the program no longer builds.')
})

it('shows the costs with loss, for the programs that delivered every value', () => {
  const broadcasts = [
    createBroadcastRow('3.3 hybrid', 37, 50, {}, createCosts(44, 1930)),
    createBroadcastRow('3.1 tree', 15, 50, { loss: 0.5 }),
  ]
  const text = renderBroadcastFaults({ ...ownComparison, broadcasts }, plainStyle(80)).join('\n')
  const table = text.slice(text.indexOf('What it cost'))
  expect(table).toMatch(/3\.3 hybrid +44 +32\.2 kB +1\.93 s/)
  expect(table).not.toContain('3.1')
})

it('plots latency upward and cost to the right, for the programs that delivered', () => {
  const plot = render(80).filter((line) => line.includes('│'))
  expect(plot[0]).toMatch(/^ +1 s │A$/)
  expect(plot.at(-1)).toMatch(/^ +10 ms │ {61}B$/)
  expect(plot.join()).not.toMatch(/[CD]/)
})

it('splits a table that is too wide, and repeats the row names', () => {
  const rows = render(50).filter((line) => line.startsWith('  A 1.1 gossip'))
  expect(rows.length).toBeGreaterThan(1)
  expect(rows.join(' ')).toMatch(/ 10 .* 32\.2 kB .* 1 s .* 0\/s/)
})

it.each([30, 40, 60, 80])('fits in %i columns', (width) => {
  expect(Math.max(...render(width).map((line) => line.length))).toBeLessThanOrEqual(width)
})

it('says which figures are from one run', () => {
  const renderWithGo = (...tasks: string[]) => {
    const mark = <Row extends { task: string }>(row: Row) =>
      tasks.includes(row.task) ? { ...row, runs: 1 as const } : row
    const { broadcasts, crdts } = ownComparison
    const comparison = { ...ownComparison, broadcasts: broadcasts.map(mark), crdts: crdts.map(mark) }
    return renderOwnComparison(comparison, plainStyle(80)).join(' ')
  }
  expect(renderWithGo()).not.toMatch(/Go|from one run/)

  const mixed = renderWithGo('1.1', '2.1', '4.3')
  expect(mixed).toContain('Means of 3 runs (one run for 1.1 and 2.1, in Go) on 16 nodes')
  expect(mixed).toContain('For 1.1 and 2.1, in Go, every figure is from one run.')
  expect(mixed).toContain('Means of 3 runs (one run for 4.3, in Go) on 5 replicas')

  // 2.3 has no figures, so it doesn't count.
  const allGo = renderWithGo('1.1', '1.2', '2.1', '4.2', '4.3', '4.4')
  expect(allGo).toContain('One run of each program on 16 nodes')
  expect(allGo).not.toContain('3 runs')
})
