import { assert, expect, it } from 'vitest'
import { measureWidth } from '../../../lib/render/format/text.ts'
import { buildNetworkPicture } from '../../../lib/render/pictures/network/picture.ts'
import {
  describeNetworkPicture,
  formatNetworkHeadline,
  renderNetworkPicture,
  renderNodesOnly,
} from '../../../lib/render/pictures/network/picture-text.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { randomGraph } from '../../../lib/rules/scenarios/random-graph.ts'
import { fullMeshTopology, starTopology, treeTopology } from '../../../lib/rules/scenarios/topologies.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import type { Plan, Topology } from '../../../lib/simulator/trace/plan.ts'
import { updateAdvice } from '../../support/stored.ts'
import { broadcast, floodTrace, grid, line, ring } from '../flood.ts'
import { plainStyle } from '../style.ts'

/** The inside of the pane in an 80×24 window. */
const canvas = { ...plainStyle(76), height: 14 }

function build(topology: Topology, at: number, plan?: Partial<Plan>) {
  const viewer = createViewer(floodTrace(topology, [broadcast(100, 'n1', 42)], plan), undefined)
  return buildNetworkPicture({ ...viewer, at })
}

const faults: Plan['faults'] = [
  { kind: 'partition', name: 'p', from: 0, to: 5000, links: [{ from: ['n1'], to: ['n3'] }] },
  { kind: 'crash', node: 'n5', at: 50 },
]

it('draws a tree with its faults', () => {
  const picture = build(treeTopology(7, 2), 200, { faults })
  expect(formatNetworkHeadline(picture, canvas)).toBe(
    '3 of 6 running nodes have 42 · partitioned · at 200 ms · n4 selected',
  )
  expect(`\n${renderNetworkPicture(picture, canvas)?.join('\n')}`, updateAdvice).toMatchInlineSnapshot(`
    "
    ◆ n1 ┯━━━━━● n2 ┯━━━━━● n4
         │          │
         │          ╰─────† n5
         │
         ╰──░──· n3 ┬─────· n6
                    │
                    ╰─────· n7

    ░ cut  † down  ━ carried it  ◆ origin  ● has it  · lacks it"
  `)
  expect(describeNetworkPicture(picture)).toContain(
    'Links that carried the value: n1-n2, n2-n4. Cut links: n1-n3.',
  )
})

it('draws a grid, and closes a ring with an odd number of nodes', () => {
  const draw = (topology: Topology) => renderNetworkPicture(build(topology, 115), { ...canvas, height: 6 })
  expect(['', draw(grid(3)), draw(ring(5))].flat().join('\n'), updateAdvice).toMatchInlineSnapshot(`
    "
    ◆ n1 ━━━● n2 ───· n3
    ┃       │       │
    ● n4 ───· n5 ───· n6
    │       │       │
    · n7 ───· n8 ───· n9
    ━ carried it  ◆ origin  ● has it  · lacks it
    ◆ n1 ━━━━━━● n2 ──────· n3
    ┃                     │
    ┃                     │
    ● n5 ──────· n4 ──────╯

    ━ carried it  ◆ origin  ● has it  · lacks it"
  `)
})

it('says if it omits links', () => {
  const picture = build(fullMeshTopology(5), 200)
  expect(renderNetworkPicture(picture, canvas)?.at(-1)).toContain('a route, not the topology')
  const small = { ...canvas, width: 24, height: 2 }
  expect(renderNetworkPicture(picture, small)).toBeUndefined()
  expect(renderNodesOnly(picture, small)).toEqual(['◆n1 ●n2 ●n3 ●n4 ●n5', 'no room for the links'])
})

it.each([
  ['grid', [grid(5)]],
  ['line', [line(25)]],
  ['ring', [ring(25)]],
  ['star', [starTopology(25)]],
  ['full mesh', [fullMeshTopology(25)]],
  ['balanced tree', [2, 3, 4, 8].map((children) => treeTopology(25, children))],
  [
    'random graph',
    Array.from({ length: 30 }, (_, seed) => randomGraph(createRng(seed, 'graph'), 25, seed % 6)),
  ],
])('fits a %s of 25 nodes in an 80×24 window', (_, topologies) => {
  for (const topology of topologies) {
    const lines = renderNetworkPicture(build(topology, 1000), canvas)
    assert(lines)
    expect(lines.length).toBeLessThanOrEqual(canvas.height)
    expect(Math.max(...lines.map(measureWidth))).toBeLessThanOrEqual(canvas.width)
    expect(new Set(lines.join(' ').match(/[◆●] ?n\d+/g)).size).toBe(25)
  }
})
