import { describe, expect, it } from 'vitest'
import { buildDiagram, type SpaceTimeDiagram } from '../../../../lib/ui/models/playback/space-time-diagram.ts'
import {
  describeDiagramRows,
  layoutDiagramLines,
  renderDiagramHeader,
} from '../../../../lib/ui/text/space-time/scrolling-diagram.ts'
import { broadcast, floodTrace, line, ring } from '../../flood.ts'
import { plainStyle } from '../../style.ts'

const style = plainStyle(80)
const trace = floodTrace(line(3), [broadcast(100, 'n1', 42)])
const diagram = buildDiagram(trace, undefined)
const rowsUntil = ({ rows }: SpaceTimeDiagram, until: number) => rows.filter(({ at }) => at <= until)

function renderRows(
  source: SpaceTimeDiagram,
  rows: SpaceTimeDiagram['rows'],
  options: typeof style,
): string[] {
  const lines = layoutDiagramLines({ ...source, rows }, options)
  return lines.slice(0, lines.length)
}

describe('buildDiagram', () => {
  const times = (until: number, failedAt?: number) =>
    rowsUntil(
      buildDiagram(trace, failedAt === undefined ? undefined : { at: failedAt, check: 'Quiescence' }),
      until,
    ).map(({ kind, at }) => (kind === 'failure' ? `failure from ${at}` : at))

  it('inserts the failure marker in time order', () => {
    expect(times(200, 110)).toEqual([100, 100, 110, 'failure from 110', 120])
    expect(times(200, 150)).toEqual([100, 100, 110, 120, 'failure from 150'])
  })

  it('marks an unsent message at its sender, without an arrow', () => {
    const failure = { at: 110, check: 'Quiescence', unsent: { from: 'n2', to: 'n1' } }
    const silent = buildDiagram(trace, failure)
    const rows = rowsUntil(silent, 110)
    expect(rows.map(({ kind }) => kind)).toEqual(['event', 'event', 'event', 'unsent', 'failure'])
    expect(renderRows(silent, rows, style).slice(-2)).toEqual([
      '  110 ms  │    │    ∅    │    missing: the message n1 needed from n2',
      '✗ 110 ms  │    │    │    │    FAILED: Quiescence',
    ])
    expect(describeDiagramRows(rows.slice(-2))).toEqual([
      'At 110 ms: missing: the message n1 needed from n2.',
      'At 110 ms: FAILED: Quiescence.',
    ])
  })
})

describe('layoutDiagramLines', () => {
  it('omits uninvolved nodes when a large cluster is filtered', () => {
    const chain = floodTrace(line(12), [broadcast(100, 'n1', 1)], { until: 125 })
    const messages = new Set(
      chain.events.flatMap((event) => (event.kind === 'deliver' ? [event.message] : [])),
    )
    expect(buildDiagram(chain, undefined).nodes).toHaveLength(12)
    expect(buildDiagram(chain, undefined, { messages }).nodes).toEqual(['n1', 'n2', 'n3'])
  })

  it('points at the selected row', () => {
    expect(renderDiagramHeader(diagram, style)).toBe('     clients   n1   n2   n3')
    expect(layoutDiagramLines(diagram, { ...style, since: 110, selected: 3 }).slice(0, 4)).toEqual([
      '  100 ms  •────→    │    │    c1→n1 broadcast 42; n1 learns 42',
      '  100 ms  ←────•    │    │    n1→c1 broadcast_ok',
      '  110 ms  │    •────→    │    broadcast 42; n2 learns 42',
      '▸ 120 ms  │    │    •────→    broadcast 42; n3 learns 42',
    ])
  })

  it('shows a placeholder before the first event', () => {
    expect(renderRows(diagram, [], style)).toEqual(['No message has arrived yet.'])
  })

  it('labels each arrow if the lifelines do not fit', () => {
    const big = buildDiagram(floodTrace(ring(40), [broadcast(100, 'n20', 1)]), undefined)
    expect(renderDiagramHeader(big, plainStyle(60))).toMatch(/from +to +message$/)
    const lines = renderRows(big, big.rows.slice(1, 4), plainStyle(60))
    expect(lines.filter((text) => /n20 ──→ [nc]\d+/.test(text))).toHaveLength(3)
  })

  it.each([30, 40, 60])('fits %i columns', (width) => {
    const check = 'A check whose name is far too long for a window that is not wide at all'
    const marked = buildDiagram(trace, { at: 110, check })
    const lines = renderRows(marked, marked.rows, plainStyle(width))
    for (const text of [renderDiagramHeader(marked, plainStyle(width)), ...lines])
      expect(text.length).toBeLessThanOrEqual(width)
  })

  it('wraps descriptions next to the lifelines', () => {
    expect(layoutDiagramLines(diagram, plainStyle(50)).slice(0, 2)).toEqual([
      '  100 ms  •────→    │    │    c1→n1 broadcast 42;',
      '          │    │    │    │    n1 learns 42',
    ])
  })

  it('shows every row of a long run once, with one cursor', () => {
    const long = buildDiagram(floodTrace(ring(100), [broadcast(100, 'n1', 42)]), undefined)
    const layout = layoutDiagramLines(long, { ...plainStyle(45), since: 0, now: 350, selected: 40 })
    const lines = layout.slice(0, layout.length)
    expect(lines.filter((text) => /─→/.test(text))).toHaveLength(long.rows.length)
    expect(lines.filter((text) => text.startsWith('▸'))).toEqual([lines[layout.cursorLine]])
  })
})

describe('describeDiagramRows', () => {
  it('describes each row in a sentence and flags new events', () => {
    expect(describeDiagramRows(diagram.rows.slice(2), 110)).toEqual([
      'At 110 ms, n1 to n2: broadcast 42; n2 learns 42.',
      'Now, at 120 ms, n2 to n3: broadcast 42; n3 learns 42.',
    ])
  })
})
