import { Box } from 'ink'
import { expect, it } from 'vitest'
import { buildNetworkView, type NetworkView } from '../../../../lib/grading/cluster/network-view.ts'
import { buildTimeline } from '../../../../lib/ui/models/playback/timeline.ts'
import type { TableMode } from '../../../../lib/ui/models/viewer/table-subject.ts'
import { createViewer, selectValue } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { PropagationTable } from '../../../../lib/ui/terminal/panes/propagation-table.tsx'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { renderAt } from '../render.tsx'

async function renderTable(
  network: NetworkView,
  at: number,
  node: string,
  column = 0,
  mode: TableMode = 'nodes',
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

it('shows latencies, new cells, messages in flight and the selected path', async () => {
  const text = await renderTable(partitioned, 125, 'n3')
  expect(text).toMatch(
    /n1 +◆ origin.*\nn2 +● {2}10 ms.*\nn3 +\[\+ {2}20 ms\].*\nn4 +» in flight.*\nreach +3\/4/,
  )
  expect(text).toContain('2 hops in 20 ms, n1 → n2 → n3')
})

it('divides the sides of a partition and explains a dropped message', async () => {
  const text = await renderTable(partitioned, 400, 'n3', 1)
  expect(text).toMatch(/n2 .*\n╌+ partitioned since 200 ms ╌+\nn3 .*\[× dropped\]/)
  expect(text).toContain('n2 sent it at 310 ms. The partition dropped it.')
  expect(text).toMatch(/History of value 8.*dropped +from n2 to n3/s)
})

it('scrolls 100 nodes and 200 values to the selection', async () => {
  const writes = Array.from({ length: 200 }, (_, index) => broadcast(index, 'n50', 1000 + index))
  const text = await renderTable(buildNetworkView(floodTrace(line(100), writes)), 300, 'n70', 100)
  expect(text).toMatch(/← \d+ → \d+ columns {2}↑ \d+ ↓ \d+ nodes/)
  expect(text).toMatch(/▸n70 +(● )+(\+ )+(» )+(· )+ +101\/200/)
})

it('keeps labeled, timed cells when 25 nodes and 20 values need to scroll', async () => {
  const writes = Array.from({ length: 20 }, (_, index) => broadcast(index, 'n1', 1000 + index))
  const text = await renderTable(buildNetworkView(floodTrace(line(25), writes)), 900, 'n20', 10)
  expect(text).toMatch(/node .*1009 +1010 +1011/)
  expect(text.match(/\[.*?\]/g)).toEqual(['[● 190 ms]'])
  expect(text).not.toContain('dropped')
})

it('gives each of 25 nodes one character, and shows which were past the latency limit', async () => {
  const trace = floodTrace(line(25), [broadcast(100, 'n1', 7)], { expects: { latency: { maxMs: 180 } } })
  const text = await renderTable(buildNetworkView(trace), 900, 'n1', 0, 'overview')
  expect(text).toContain('✗ Value 7 is late on 6 nodes')
  expect(text).toMatch(/◆1122 33445 56677 8899L LLLLL +25\/25 +240 ms +━+┼━+/)
})

it('counts the nodes that are too many even for one character each', async () => {
  const text = await renderTable(
    buildNetworkView(floodTrace(line(100), [broadcast(100, 'n1', 7)])),
    2000,
    'n50',
    0,
    'overview',
  )
  expect(text).toMatch(/← \d+ → \d+ nodes.*100\/100/s)
})

it('shortens a long route in the middle, so that no node ID is clipped', async () => {
  const network = buildNetworkView(floodTrace(line(25), [broadcast(100, 'n1', 7)]))
  expect(await renderTable(network, 900, 'n25', 0, 'overview')).toContain('n1 → n2 → ... → n24 → n25.')
})
