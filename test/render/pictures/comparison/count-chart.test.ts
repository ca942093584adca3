import { describe, expect, it } from 'vitest'
import { renderCountChart } from '../../../../lib/render/pictures/comparison/count-chart.ts'
import { plainStyle } from '../../style.ts'

const every = (ms: number, count: number) => Array.from({ length: count }, (_, index) => (index + 1) * ms)
const chart = {
  caption: 'sold',
  limit: 5,
  until: 1000,
  partitions: [{ from: 500, to: 800 }],
  incrementTimes: [every(100, 9), every(100, 5)],
}

describe('renderCountChart', () => {
  const lines = renderCountChart(chart, ['majority', 'set'], plainStyle(46))

  it('draws a cumulative line for each contender', () => {
    expect(lines[0]).toMatch(/^ +9 │ +M+$/)
    const last = lines.map((line) => line.at(-1))
    expect(last.indexOf('M')).toBe(0)
    expect(last.indexOf('S')).toBe(lines.findIndex((line) => /^ +5 │/.test(line)))
  })

  it('marks the partition on the time axis', () => {
    const axis = lines.find((line) => line.includes('└')) ?? ''
    const [from, to] = [axis.indexOf('░'), axis.lastIndexOf('░')].map(
      (column) => (column - 4) / (axis.length - 5),
    )
    expect(from).toBeCloseTo(0.5, 1)
    expect(to).toBeCloseTo(0.8, 1)
    expect(lines.at(-1)).toContain('░ partitioned')
  })

  it('renders nothing on a narrow terminal', () => {
    expect(renderCountChart(chart, ['majority', 'set'], plainStyle(30))).toEqual([])
  })
})
