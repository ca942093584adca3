import { expect, it } from 'vitest'
import { calculateFanout, type FanoutQuery } from '../../../lib/demos/fanout/calculate.ts'
import { renderFanoutChart } from '../../../lib/render/fanout/fanout-chart.ts'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { asciiSymbols, unicodeSymbols } from '../../../lib/render/format/symbols.ts'

const defaults = {
  solve: 'fanout',
  nodes: 25,
  target: 0.99,
  rounds: 5,
  loss: 0,
  crashed: 0,
  model: 'forever',
}

function draw(changes: Partial<FanoutQuery>, { width = 44, height = 9, symbols = unicodeSymbols } = {}) {
  const results = calculateFanout({ ...defaults, showsFormulas: false, ...changes } as FanoutQuery)
  return renderFanoutChart(results, { width, height, symbols, paint: paintPlain })
}

/** Reads the picture as a person would. A bar's `nines` come from its top, between the labels "1" and "target". */
function read(lines: string[], target: number) {
  const fanoutRow = lines.findIndex((line) => /^ +K /.test(line))
  const plot = lines.slice(0, fanoutRow)
  expect(plot[0]).toMatch(/^ +1 │/)
  const ninesPerRow = -Math.log10(1 - target) / plot.findIndex((line) => /^target │╌/.test(line))
  const labels = lines[fanoutRow + 1]?.trim().split(/ +/).slice(1) ?? []
  const bars = [...(lines[fanoutRow] ?? '').matchAll(/\[?(\d+)\]? [✓✗?]/g)].map((match, index) => {
    const column = plot.map((line) => line[match.index + Math.floor(match[0].length / 2)] ?? ' ')
    const row = column.findIndex((glyph) => !' ╌'.includes(glyph))
    const glyph = column[row]
    const filled = glyph === '↓' ? 0.5 : ('▁▂▃▄▅▆▇█'.indexOf(glyph ?? '') + 1) / 8
    const nines = (row + 0.5 - filled) * ninesPerRow
    return { fanout: Number(match[1]), name: match[0], label: labels[index], glyph, nines }
  })
  return { bars, ninesPerRow, plot }
}

// With one other live node, the source misses it in a round unless it's among the K of 11 peers, and the message arrives.
const pair = { nodes: 12, crashed: 10, loss: 0.02, rounds: 8 }
const countPairNines = (fanout: number) => -8 * Math.log10(1 - (0.98 * fanout) / 11)

it.each([
  [0.99, 9],
  [0.95, 28],
  [0.999, 9],
  [0.99999, 28],
])('draws the bars and the axis where a closed form puts them: target %f, %i rows', (target, height) => {
  const { bars, ninesPerRow, plot } = read(draw({ ...pair, target }, { height }), target)
  expect(bars).toHaveLength(5)
  for (const { fanout, nines, name, label } of bars) {
    const expected = countPairNines(fanout)
    expect(Math.abs(nines - expected)).toBeLessThanOrEqual(ninesPerRow / 8)
    expect(-Math.log10(Number(label))).toBeCloseTo(expected, 0.5)
    expect(name.endsWith('✓')).toBe(10 ** -expected <= 1 - target)
  }
  expect(bars.find(({ name }) => name.endsWith('✓'))?.name).toMatch(/^\[/)
  const ticks = plot
    .map((line, row) => ({ row, value: Number.parseFloat(line) }))
    .filter(({ value }) => value)
  expect(ticks.length).toBeGreaterThan(1)
  for (const { row, value } of ticks) expect(-Math.log10(value)).toBeCloseTo(row * ninesPerRow, 0.5)
})

it('gives each fanout a clearly shorter bar for 500 nodes, 2% loss and 99.9%', () => {
  const { bars } = read(draw({ nodes: 500, loss: 0.02, target: 0.999 }), 0.999)
  const gains = bars.slice(1).map(({ nines }, index) => nines - (bars[index]?.nines ?? 0))
  expect(gains.map((gain) => gain > 1)).toEqual([true, true, true, true])
})

it('draws a certain miss up to 1, and no bar for an impossible one', () => {
  // In one round, the source informs exactly K of its 3 peers.
  expect(read(draw({ nodes: 4, rounds: 1 }), 0.99).bars).toMatchObject([
    { name: '1 ✗', label: '1', nines: 0 },
    { name: '2 ✗', label: '1', nines: 0 },
    { name: '[3] ✓', label: '0', glyph: undefined },
  ])
})

// The only message is lost with the probability `loss`.
it.each([
  [0.01, { name: '[1] ✓', label: '0.01', glyph: '▄' }],
  [0.01001, { name: '1 ✗', label: '>0.01', glyph: '▅' }],
  [1e-40, { label: '1e-40', glyph: '↓' }],
  [1e-200, { label: '<1e-99', glyph: '↓' }],
])('tells a miss probability of %d from the target, and from 0', (loss, bar) => {
  expect(read(draw({ nodes: 2, rounds: 1, loss }), 0.99).bars).toMatchObject([bar])
})

it('draws a sample without a miss at its upper bound', () => {
  const lines = draw({ intervalMs: 100, rounds: 20, target: 0.9999, trials: 200 }, { height: 28 })
  const { bars, ninesPerRow } = read(lines, 0.9999)
  // The 99% Wilson bound for no miss in n runs is z² / (n + z²), which is 0.032.
  const bound = 6.635 / 206.635
  expect(bars.map(({ name }) => name)).toEqual(['[1] ?', '2 ?', '3 ?'])
  for (const { label, glyph, nines } of bars) {
    expect([label, glyph]).toEqual(['<0.04', '↓'])
    expect(Math.abs(nines + Math.log10(bound))).toBeLessThanOrEqual(ninesPerRow / 2)
  }
  expect(lines.at(-1)).toContain('Upper bound')
})

it.each([
  [24, 5],
  [44, 9],
])('fits %i×%i in ASCII, and keeps the answer and the target', (width, height) => {
  const lines = draw({}, { width, height, symbols: asciiSymbols })
  expect(lines).toHaveLength(height)
  for (const line of lines) expect(line).toMatch(new RegExp(`^[ -~]{1,${width}}$`))
  expect(lines.join('\n')).toMatch(/target \|\..*\[3\] \+/s)
})
