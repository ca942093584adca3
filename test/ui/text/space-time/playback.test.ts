import { describe, expect, it } from 'vitest'
import {
  buildDiagram,
  describeDiagramViewport,
  layoutDiagramLines,
  renderDiagramViewport,
  type SpaceTimeDiagram,
} from '../../../../lib/ui/text/space-time/playback.ts'
import { broadcast, floodTrace, line, ring } from '../flood.ts'
import { plainStyle } from '../style.ts'

const style = { ...plainStyle(80), height: 20, first: 0 }
const trace = floodTrace(line(3), [broadcast(100, 'n1', 42)])
const diagram = buildDiagram(trace, undefined)
const rowsUntil = ({ rows }: SpaceTimeDiagram, until: number) => rows.filter(({ at }) => at <= until)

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

  it('marks an unsent message with a dashed arrow', () => {
    const failure = { at: 110, check: 'Quiescence', unsent: { from: 'n2', to: 'n1' } }
    const silent = buildDiagram(trace, failure)
    const rows = rowsUntil(silent, 110)
    expect(rows.map(({ kind }) => kind)).toEqual(['event', 'event', 'event', 'failure'])
    expect(renderDiagramViewport(silent, rows, style).at(-1)).toBe(
      '✗ 110 ms  │    │∅╌╌╌•    │    FAILED: Quiescence',
    )
    expect(describeDiagramViewport(rows.slice(-1), { first: 0, height: 1 })).toEqual([
      'At 110 ms: n2 sends n1 nothing. FAILED: Quiescence.',
    ])
  })
})

describe('renderDiagramViewport', () => {
  const rows = rowsUntil(diagram, 120)

  it('omits uninvolved nodes when a large cluster is filtered', () => {
    const chain = floodTrace(line(12), [broadcast(100, 'n1', 1)], { until: 125 })
    const messages = new Set(
      chain.events.flatMap((event) => (event.kind === 'deliver' ? [event.message] : [])),
    )
    expect(buildDiagram(chain, undefined).nodes).toHaveLength(12)
    expect(buildDiagram(chain, undefined, { messages }).nodes).toEqual(['n1', 'n2', 'n3'])
  })

  it('points at new events', () => {
    expect(renderDiagramViewport(diagram, rows, { ...style, since: 110 })).toEqual([
      '     clients   n1   n2   n3',
      '  100 ms  •────→    │    │    broadcast 42; n1 learns 42',
      '  100 ms  ←────•    │    │    broadcast_ok',
      '  110 ms  │    •────→    │    broadcast 42; n2 learns 42',
      '▸ 120 ms  │    │    •────→    broadcast 42; n3 learns 42',
    ])
  })

  it('respects the first row and the height', () => {
    const lines = renderDiagramViewport(diagram, rows, { ...style, first: 1, height: 3 })
    expect(lines.slice(1).map((text) => text.slice(2, 8))).toEqual(['100 ms', '110 ms'])
    expect(renderDiagramViewport(diagram, rows, { ...style, height: 0 })).toEqual([])
  })

  it('shows a placeholder before the first event', () => {
    expect(renderDiagramViewport(diagram, [], style)).toEqual([
      '     clients   n1   n2   n3',
      'No message has arrived yet.',
    ])
  })

  it('labels each arrow if the lifelines do not fit', () => {
    const big = buildDiagram(floodTrace(ring(40), [broadcast(100, 'n20', 1)]), undefined)
    const all = rowsUntil(big, Number.POSITIVE_INFINITY)
    const [heading = '', , ...lines] = renderDiagramViewport(big, all, { ...style, width: 60, height: 5 })
    expect(heading).toMatch(/from +to +message$/)
    for (const text of lines) expect(text).toMatch(/n20 ──→ [nc]\d+/)
  })

  it('fits the given width', () => {
    const failure = {
      at: 110,
      check: 'A check whose name is far too long for a window that is not wide at all',
    }
    const marked = buildDiagram(trace, failure)
    for (const width of [30, 40, 60]) {
      for (const text of renderDiagramViewport(marked, rowsUntil(marked, 200), { ...style, width }))
        expect(text.length).toBeLessThanOrEqual(width)
    }
  })
})

describe('describeDiagramViewport', () => {
  it('describes each row in a sentence and flags new events', () => {
    const rows = rowsUntil(diagram, 120)
    expect(describeDiagramViewport(rows, { first: 2, height: 5, since: 110 })).toEqual([
      'At 110 ms, n1 to n2: broadcast 42; n2 learns 42.',
      'Now, at 120 ms, n2 to n3: broadcast 42; n3 learns 42.',
    ])
  })
})

describe('layoutDiagramLines', () => {
  it('wraps descriptions next to the lifelines', () => {
    expect(layoutDiagramLines(diagram, plainStyle(50)).slice(0, 2)).toEqual([
      '  100 ms  •────→    │    │    broadcast 42; n1',
      '          │    │    │    │    learns 42',
    ])
  })

  it('shows every row of a long run once, with one cursor', () => {
    const long = buildDiagram(floodTrace(ring(100), [broadcast(100, 'n1', 42)]), undefined)
    const layout = layoutDiagramLines(long, { ...plainStyle(45), since: 0, now: 350 })
    const lines = layout.slice(0, layout.length)
    expect(lines.filter((text) => text.includes('→'))).toHaveLength(long.rows.length)
    expect(lines.filter((text) => text.startsWith('▸'))).toEqual([lines[layout.cursorLine]])
  })
})
