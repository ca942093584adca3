import { describe, expect, it } from 'vitest'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import type { TableFrame } from '../../../lib/analysis/table/frame.ts'
import { countMessages } from '../../../lib/render/viewer/live-viewer.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { broadcast, floodTrace, line } from '../../render/flood.ts'
import { findCell } from '../../support/frames.ts'

const readRow = (frame: TableFrame, row: string, ...columns: string[]) =>
  columns.map((column) => findCell(frame, row, column).text)

describe('a flood on a line of three nodes, 10 ms apart', () => {
  const writes = [broadcast(100, 'n2', 1001), broadcast(200, 'n1', 1002)]
  const network = buildNetworkView(
    floodTrace(line(3), writes, { expects: { latency: { maxMs: 90, medianMs: 18 } } }),
  )

  it('counts only what has happened so far', () => {
    expect(readRow(buildTableFrame(network, 215), '1002', 'n2', 'reach', 'slowest')).toEqual([
      '10 ms',
      '2/3',
      '>15 ms',
    ])
    const byNode = buildTableFrame(network, 205, { rows: 'nodes' })
    expect(readRow(byNode, 'n2', 'correct', 'sent', 'dups')).toEqual(['1/2', '2', '0'])
    expect([50, 205].map((at) => countMessages(network, at))).toEqual([0, 3])
  })

  it('takes the higher of two middle latencies as the median, like the check that limits it', () => {
    expect(buildTableFrame(network, 300).headline).toContain('median 20 ms')
  })

  it('counts the values that have no row', () => {
    const trace = floodTrace(
      line(3),
      [100, 200, 201, 202].map((at) => broadcast(at, 'n1', at)),
    )
    const frame = buildTableFrame(buildNetworkView(trace), 205, { maxRows: 1, item: '202' })
    expect(frame.omittedRows).toMatch(/^3 .* 1 /)
  })
})

describe('a value that a partition strands, among nine that reach every node', () => {
  const links = [{ from: ['n2'], to: ['n3'] }]
  const writes = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((value) => broadcast(100 * value, 'n1', value))
  const faults: Plan['faults'] = [{ kind: 'partition', name: 'p', from: 490, to: 550, links }]
  const network = buildNetworkView(floodTrace(line(3), writes, { faults, until: 2000 }))

  it.each([
    [{ isFollowing: true }, ['5', '9', '10']],
    [{ item: '1' }, ['1', '3', '5']],
  ])('keeps its row with %j', (options, labels) => {
    const frame = buildTableFrame(network, 1100, { ...options, maxRows: 3 })
    expect(frame.marks).toEqual([])
    expect(frame.rows.map(({ label }) => label)).toEqual(labels)
  })
})
