import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { paintAnsi } from '../../../../lib/ui/text/paint.ts'
import { buildPropagation } from '../../../../lib/ui/text/propagation/build.ts'
import { formatPropagationSummary, renderPropagation } from '../../../../lib/ui/text/propagation/render.ts'
import { asciiSymbols, unicodeSymbols } from '../../../../lib/ui/text/symbols.ts'
import { broadcast, floodTrace, grid, line, ring } from '../flood.ts'
import { plainStyle } from '../style.ts'

const singleValueTrace = (topology: Topology) => floodTrace(topology, [broadcast(100, 'n1', 42)])
const multiValueTrace = (topology: Topology, count: number) =>
  floodTrace(
    topology,
    Array.from({ length: count }, (_, index) =>
      broadcast(100 + index * 15, `n${((index * 7) % 5) + 1}`, index),
    ),
  )

function draw(trace: Trace, at: number, width: number, height: number, since?: number): string {
  return renderPropagation(buildPropagation(trace), at, {
    ...plainStyle(width),
    height,
    ...(since !== undefined && { since }),
  }).join('\n')
}

describe('one value', () => {
  it('shows the delay, hops, source and timeline of each node', () => {
    expect(draw(singleValueTrace(ring(6)), 112, 60, 10, 105)).toBe(
      [
        'at 112 ms · 3 of 6 nodes know 42 · 4 messages',
        'node after  hops from 0 ms                            30 ms',
        'n1    0 ms     0 c1   ━━━━━━━━━━━━━━━',
        'n2   10 ms*    1 n1   ············━━━',
        'n3       ·            ···············',
        'n4       ·            ···············',
        'n5       ·            ···············',
        'n6   10 ms*    1 n1   ············━━━',
        'time after its broadcast   * just learned   · not known',
      ].join('\n'),
    )
  })

  it('splits a tall table into side-by-side blocks', () => {
    const lines = draw(singleValueTrace(grid(5)), 500, 78, 12).split('\n')
    expect(lines[1]?.match(/node after/g)).toHaveLength(3)
    expect(lines.join(' ')).toMatch(/n25\s+80 ms/)
  })

  it('switches to a heat map above 40 nodes', () => {
    const lines = draw(singleValueTrace(grid(7)), 160, 60, 16).split('\n')
    expect(lines[1]).toBe('n1  █ █ █ █ █ █ █ █ █ █')
    expect(lines).toContain('none ·░▒▓█ all   * new   ✗ down')
    expect(lines.at(-1)).toContain('nodes that know it')
  })

  it('shows a placeholder before the first write', () => {
    expect(draw(singleValueTrace(line(3)), 50, 60, 8)).toContain('at 50 ms · no value written yet')
  })
})

describe('many values', () => {
  it('get one column each', () => {
    expect(draw(multiValueTrace(line(5), 3), 125, 60, 8, 119)).toBe(
      [
        'at 125 ms · 2 of 5 nodes know both values so far',
        'node  0   1   2',
        'n1    0   ·   ·',
        'n2   10  10*  ·',
        'n3   20*  0   ·',
        'n4    ·  10*  ·',
        'n5    ·   ·   ·',
        'ms after its broadcast   * just learned   · not known',
      ].join('\n'),
    )
  })

  it('are summarized by a count if they do not fit', () => {
    const text = draw(multiValueTrace(line(5), 20), 250, 40, 10)
    expect(text).toMatch(/… \d+ earlier and \d+ later values/)
    const [earlier = 0, later = 0] = [...text.matchAll(/(\d+) (?:earlier|later)/g)].map(([, number]) =>
      Number(number),
    )
    const columns = (text.split('\n')[1] ?? '').trim().split(/\s+/).length - 1
    expect(earlier + later + columns).toBe(20)
  })

  it('show crashed nodes and forgotten values', () => {
    const faults = [{ kind: 'crash' as const, node: 'n2', at: 200 }]
    const trace = floodTrace(line(3), [broadcast(10, 'n1', 1), broadcast(300, 'n1', '1')], { faults })
    const text = draw(trace, 400, 78, 10)
    expect(text).toMatch(/n2 down\s+✗\s+·/)
    expect(text).toContain('✗ forgotten')
    expect(text).toContain('"1"')
  })
})

describe('new-value markers', () => {
  it('do not depend on color', () => {
    const options = { ...plainStyle(60), height: 10, since: 105 }
    const propagation = buildPropagation(singleValueTrace(ring(6)))
    expect(renderPropagation(propagation, 112, options).join()).toContain('10 ms*')
    expect(renderPropagation(propagation, 112, { ...options, paint: paintAnsi }).join()).toContain('10 ms*')
  })

  it('are omitted without `since`', () => {
    expect(draw(singleValueTrace(ring(6)), 112, 60, 10)).not.toContain('ms*')
  })
})

describe('layout', () => {
  const traces = {
    ring: singleValueTrace(ring(6)),
    grid: singleValueTrace(grid(5)),
    values: multiValueTrace(grid(5), 20),
    large: multiValueTrace(grid(10), 3),
  }
  const sizes = [
    [118, 36],
    [78, 18],
    [78, 9],
    [38, 8],
    [30, 4],
    [20, 2],
    [10, 1],
  ] as const

  it.each(Object.entries(traces))('keeps the %s trace within the canvas at all times', (_, trace) => {
    const propagation = buildPropagation(trace)
    for (const [width, height] of sizes) {
      for (const at of [0, 130, 200, 10_000]) {
        for (const symbols of [unicodeSymbols, asciiSymbols]) {
          const lines = renderPropagation(propagation, at, {
            width,
            height,
            symbols,
            paint: paintAnsi,
            since: at - 20,
          })
          expect(lines.length).toBeLessThanOrEqual(height)
          expect(Math.max(...lines.map((text) => stringWidth(text)))).toBeLessThanOrEqual(width)
        }
      }
    }
  })

  it('counts the nodes that do not fit', () => {
    expect(draw(singleValueTrace(grid(10)), 500, 24, 5)).toMatch(/… \d+ more nodes/)
  })

  it('keeps column widths stable over time', () => {
    const propagation = buildPropagation(multiValueTrace(line(5), 6))
    const heading = (at: number) => renderPropagation(propagation, at, { ...plainStyle(78), height: 12 })[1]
    expect(heading(100)).toBe(heading(1000))
  })
})

describe('a run without values', () => {
  it('shows a placeholder', () => {
    expect(draw(floodTrace(line(2), []), 0, 78, 10)).toContain('there is nothing to spread')
  })
})

describe('formatPropagationSummary', () => {
  it('names active partitions', () => {
    const links = [{ from: ['n1'], to: ['n2'] }]
    const faults = [{ kind: 'partition' as const, name: 'halves', from: 50, to: 80, links }]
    const propagation = buildPropagation(floodTrace(line(2), [broadcast(0, 'n1', 1)], { faults, until: 200 }))
    expect(formatPropagationSummary(propagation, 60, unicodeSymbols)).toBe(
      'at 60 ms · 2 of 2 nodes know 1 · partition: halves · 1 message',
    )
    expect(formatPropagationSummary(propagation, 80, unicodeSymbols)).not.toContain('halves')
  })

  it('uses shorter wording on a narrow terminal', () => {
    const propagation = buildPropagation(multiValueTrace(line(5), 3))
    expect(formatPropagationSummary(propagation, 500, unicodeSymbols, 60)).toBe(
      'at 500 ms · 5 of 5 nodes know all 3 values · 12 messages',
    )
    expect(formatPropagationSummary(propagation, 500, unicodeSymbols, 41)).toBe(
      'at 500 ms · 5 of 5 know all · 12 messages',
    )
  })

  it('omits parts that do not fit', () => {
    const propagation = buildPropagation(singleValueTrace(ring(6)))
    expect(formatPropagationSummary(propagation, 130, unicodeSymbols, 40)).toBe(
      'at 130 ms · 6 of 6 nodes know 42',
    )
  })
})
