import { Box } from 'ink'
import { expect, it } from 'vitest'
import { buildNetworkView, type NetworkView } from '../../../../lib/analysis/propagation/network-view.ts'
import type { TableMode } from '../../../../lib/render/viewer/table-view.ts'
import { buildTimeline } from '../../../../lib/render/viewer/timeline.ts'
import { createViewer, selectValue } from '../../../../lib/render/viewer/viewer-state.ts'
import { PropagationTable } from '../../../../lib/tui/kit/panes/propagation-table.tsx'
import { broadcast, floodTrace, line } from '../../../render/flood.ts'
import { renderAt } from '../../render.tsx'

async function renderTable(
  network: NetworkView,
  at: number,
  node: string,
  column = 0,
  mode: TableMode = 'overview',
) {
  const opened = createViewer(network.trace, undefined)
  const selected = selectValue(opened, opened.network.propagation.values[column])
  const viewer = { ...selected, at, node, timeline: buildTimeline([at - 10, at, at + 10]) }
  const { text } = await renderAt(
    <Box height={17}>
      <PropagationTable viewer={viewer} mode={mode} />
    </Box>,
  )
  return text()
}

const links = [{ from: ['n1', 'n2'], to: ['n3', 'n4'] }]
const partitioned = buildNetworkView(
  floodTrace(line(4), [broadcast(100, 'n1', 7), broadcast(300, 'n1', 8)], {
    faults: [{ kind: 'partition', name: 'halves', from: 200, to: 900, links }],
  }),
)

it('shows each cell as on or off, if latency has no limit', async () => {
  const text = await renderTable(partitioned, 125, 'n3')
  expect(text).toMatch(/value +n1 +n2 +n3 +n4 +reach\n▸7 +◆ +● +● +· +3\/4/)
  expect(text).not.toMatch(/\d ms/)
})

it('shows times if latency has a limit', async () => {
  const trace = floodTrace(line(3), [broadcast(100, 'n1', 7)], { expects: { latency: { maxMs: 180 } } })
  expect(await renderTable(buildNetworkView(trace), 900, 'n1')).toMatch(/◆ +● 10 ms +● 20 ms +3\/3 +20 ms/)
})

it('divides the sides of a partition, while it lasts', async () => {
  const text = await renderTable(partitioned, 400, 'n3', 1)
  expect(text).toMatch(/▸8 +◆ +● +░ +· +· +2\/4/)
  expect(text).toContain('░ 4 links cut one way since 200 ms')
  expect(await renderTable(partitioned, 400, 'n3', 1, 'nodes')).toMatch(/n2 .*\n ░+\n▸n3/)
  expect(await renderTable(partitioned, 900, 'n3', 1)).not.toContain('░')
})

it('scrolls 100 nodes and 200 values to the selection', async () => {
  const writes = Array.from({ length: 200 }, (_, index) => broadcast(index, 'n50', 1000 + index))
  const text = await renderTable(buildNetworkView(floodTrace(line(100), writes)), 300, 'n70', 100, 'nodes')
  expect(text).toMatch(/\d+ nodes above, \d+ nodes below.*more columns: \d+ before, \d+ after/s)
  expect(text).toMatch(/node .* 1100 /)
  expect(text).toMatch(/▸n70 +(● +)+101\/200/)
})

it('gives each of 25 nodes one character, and shows which were past the latency limit', async () => {
  const trace = floodTrace(line(25), [broadcast(100, 'n1', 7)], { expects: { latency: { maxMs: 180 } } })
  const text = await renderTable(buildNetworkView(trace), 900, 'n1')
  expect(text).toContain('✗ Value 7 is late on 6 nodes')
  expect(text).toMatch(/◆ 1 1 2 2 3 3 4 4 5 5 6 6 7 7 8 8 9 9 ✗ ✗ ✗ ✗ ✗ ✗ +25\/25 +240 ms/)
})

it('counts the nodes that are too many even for one character each', async () => {
  const network = buildNetworkView(floodTrace(line(100), [broadcast(100, 'n1', 7)]))
  expect(await renderTable(network, 2000, 'n80')).toMatch(/100\/100.*more columns: \d+ before, \d+ after/s)
})
