import { describe, expect, it } from 'vitest'
import type { StoreMetrics } from '../../../../lib/simulator/trace/store-metrics.ts'
import { renderBenchmarkChart } from '../../../../lib/ui/text/comparison/benchmark-chart.ts'
import { plainStyle } from '../style.ts'

const metrics = (p50: number, msgsPerWrite: number, overrides: Partial<StoreMetrics> = {}): StoreMetrics => ({
  writes: 15,
  convergenceMs: { p50, p95: 2 * p50, max: 3 * p50 },
  unconverged: 0,
  msgsPerWrite,
  bytesPerWrite: 100 * msgsPerWrite,
  reads: 45,
  staleReads: 9,
  ...overrides,
})
const cell = (replicas: number, fault: string, own: StoreMetrics | undefined, reference: StoreMetrics) => ({
  scenario: `replicas-${replicas}`,
  seed: 1001,
  replicas,
  fault,
  own,
  reference,
})
const defaultCells = [
  cell(5, 'normal', metrics(400, 25), metrics(20, 50)),
  cell(25, 'partition', metrics(1000, 50), metrics(250, 100)),
]
const render = (width: number, cells = defaultCells) =>
  renderBenchmarkChart({ seed: 1, cells }, plainStyle(width))
const bars = (lines: string[]) => lines.filter((line) => line.includes('|'))

describe('renderBenchmarkChart', () => {
  it('draws two proportional bars per run', () => {
    const [own, reference, ...others] = bars(render(80))
    expect(own).toMatch(/^normal {6}5 @ {2}\|@{8} +400 ms \|@{5} +25$/)
    expect(reference).toMatch(/^ +o {2}\| +20 ms \|o{10} +50$/)
    expect(others).toHaveLength(2)
  })

  it('lists every metric in a table', () => {
    const table = render(80).join('\n')
    expect(table).toMatch(/normal +5 +yours +400 ms +800 ms +1\.2 s +25 +2,500 +9\/45/)
    expect(table).toMatch(/partition +25 +ours +250 ms +500 ms +750 ms +100 +10,000 +9\/45/)
  })

  it('counts unconverged writes and omits times if none converged', () => {
    const unconverged = metrics(0, 24, { convergenceMs: null, unconverged: 15 })
    const lines = render(80, [cell(5, 'loss', unconverged, metrics(20, 50))])
    expect(bars(lines)[0]).toMatch(/@ {2}\| +- \|@{10} +24$/)
    expect(lines.join('\n')).toMatch(/loss +5 +yours +- +- +never \(15\)/)
  })

  it('explains a missing result', () => {
    const lines = render(80, [cell(5, 'loss', undefined, metrics(20, 50))])
    expect(lines.join(' ')).toContain('your store did not finish that run.')
    expect(bars(lines)[0]).toMatch(/@ {2}\| +- \| +-$/)
    expect(lines.join('\n')).not.toMatch(/loss +5 +yours/)
  })

  it.each([20, 40, 60, 80, 200])('fits in %i columns', (width) => {
    expect(Math.max(...render(width).map((line) => line.length))).toBeLessThanOrEqual(width)
  })

  it('omits the bars on a narrow terminal', () => {
    expect(bars(render(40))).toEqual([])
  })
})
