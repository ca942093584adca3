import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { fullMeshTopology, starTopology, treeTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Plan, Topology } from '../../../../lib/simulator/trace/plan.ts'
import type { Canvas } from '../../../../lib/ui/format/render-options.ts'
import { asciiSymbols } from '../../../../lib/ui/format/symbols.ts'
import { buildNetworkView } from '../../../../lib/ui/models/cluster/network-view.ts'
import type { NetworkCursor } from '../../../../lib/ui/models/cluster/node-marker.ts'
import { buildValueFlow } from '../../../../lib/ui/models/cluster/value-flow.ts'
import { renderNetwork } from '../../../../lib/ui/text/network/network-graph.ts'
import { broadcast, floodTrace, grid, line, ring } from '../../flood.ts'
import { plainStyle } from '../../style.ts'

type DrawOptions = {
  plan?: Partial<Plan>
  /** The topology to draw, if it isn't the one that the nodes used. */
  drawnAs?: Topology
  hasValue?: boolean
  cursor?: Partial<NetworkCursor>
  canvas?: Partial<Canvas> & { isAnnotated?: boolean }
}

function draw(topology: Topology, at: number, options: DrawOptions = {}): string[] {
  const { plan, drawnAs = topology, hasValue = true, cursor, canvas } = options
  const trace = floodTrace(topology, [broadcast(100, 'n1', 42)], plan)
  const network = buildNetworkView({ ...trace, plan: { ...trace.plan, topology: drawnAs } })
  const flow = buildValueFlow(network, hasValue ? network.propagation.values[0] : undefined)
  const fullCursor = { at, since: at - 8, node: undefined, focus: undefined, ...cursor }
  const { graph, legend } = renderNetwork(network, flow, fullCursor, {
    ...plainStyle(60),
    height: 16,
    ...canvas,
  })
  return [...graph, ...legend]
}

describe('renderNetwork', () => {
  it('shows node states and messages in flight', () => {
    expect(draw(line(5), 115)).toEqual([
      expect.stringMatching(/^◆ n1 ─+▶\+ n2 ─+»─+○ n3 ┈+○ n4 ┈+○ n5$/),
      '',
      '» in flight  + new  ◆ origin  ─▶ first delivery  ○ not yet',
    ])
  })

  it('marks dropped messages and unreached nodes', () => {
    const links = [{ from: ['n2'], to: ['n3'] }]
    const partition = { kind: 'partition', name: 'p', from: 0, to: 5000, links } as const
    expect(draw(line(3), 130, { plan: { faults: [partition] } })[0]).toMatch(/^◆ n1 ─+▶● n2 ╌+×╌*░→╌+! n3$/)
    const crash = { kind: 'crash', node: 'n3', at: 0 } as const
    expect(draw(line(3), 130, { plan: { faults: [crash] } })[0]).toMatch(/^◆ n1 ─+▶● n2 ╌+×╌+† n3$/)
  })

  it('marks a link on which the value was never sent', () => {
    // n2 doesn't list n3 as a neighbor.
    const oneSided = { n1: ['n2'], n2: ['n1'], n3: ['n2'] }
    expect(draw(oneSided, 130)[0]).toMatch(/^◆ n1 ─+▶● n2 ┈+∅┈+! n3$/)
    const focus = { from: 'n1', to: 'n3', unsent: true }
    expect(draw(fullMeshTopology(3), 50, { cursor: { focus } }).join('')).toContain('∅')
  })

  it('draws a message outside the topology as a labeled detour', () => {
    const text = draw(fullMeshTopology(3), 200, { drawnAs: line(3) })
    expect(text.join('\n')).toMatch(/^◆ n1 ─+▶● n2 ─+● n3\n╰─+≠─+▶╯/)
    expect(text.at(-1)).toContain('≠ not a neighbor')
    const inFlight = draw(fullMeshTopology(3), 101, { drawnAs: line(3) })
    expect(inFlight[1]).toMatch(/^╰─+»─+≠─+╯$/)
  })

  it('groups nodes by hop count if the route has no room, and says so', () => {
    const text = draw(fullMeshTopology(9), 200, { drawnAs: grid(3), canvas: { height: 3, width: 48 } })
    expect(text.at(-1)).toContain('(links not drawn)')
    expect(text.slice(0, 2)).toEqual(['origin  ◆n1', '1 hop   ●n2 ●n3 ●n4 ●n5 ●n6 ●n7 ●n8 ●n9'])
    expect(
      draw(fullMeshTopology(9), 200, { drawnAs: grid(3), hasValue: false, canvas: { height: 3 } })[0],
    ).toMatch(/^nodes +○n1 /)
  })

  it('marks partitioned edges until the partition heals', () => {
    const links = [{ from: ['n4'], to: ['n5'] }]
    const plan = { faults: [{ kind: 'partition', name: 'p', from: 20, to: 60, links } as const] }
    expect(draw(line(5), 40, { plan })[0]).toMatch(/n4 ┈+░→┈+○ n5$/)
    expect(draw(line(5), 70, { plan })[0]).toMatch(/n4 ┈+○ n5$/)
  })

  it('keeps node positions stable over time', () => {
    for (const topology of [ring(6), grid(5), starTopology(7), fullMeshTopology(25), grid(7)]) {
      const positions = (at: number) =>
        draw(topology, at).map((text) => [...text.matchAll(/n\d+/g)].map((m) => m.index))
      expect(positions(125)).toEqual(positions(99))
    }
  })

  it('groups a large cluster by distance and labels only the selected node', () => {
    const text = draw(grid(10), 115, { cursor: { node: 'n57' }, canvas: { height: 12 } })
    expect(text[1]).toMatch(/^1-2 hops +\+ \+ ○ ○ ○$/)
    expect(text.join('\n').match(/n\d+/g)).toEqual(['n57'])
    expect(text.join('').match(/[◆+○](?! new| origin| not)/g)).toHaveLength(100)
  })

  it.each([
    { width: 38, height: 9 },
    { width: 80, height: 12 },
    { width: 130, height: 30 },
  ])('fits every node in $width columns and $height lines', (canvas) => {
    const meshes = [fullMeshTopology(5), fullMeshTopology(25)]
    for (const topology of [line(25), ring(5), grid(5), starTopology(9), ...meshes]) {
      const lines = draw(topology, 115, { canvas })
      expect(lines.length).toBeLessThanOrEqual(canvas.height)
      expect(Math.max(...lines.map((text) => stringWidth(text)))).toBeLessThanOrEqual(canvas.width)
      const graph = lines.slice(0, -1).join('')
      expect(graph.match(/[◆+●○](?!\d+ms)/g)).toHaveLength(Object.keys(topology).length)
    }
  })

  it.each([
    ['grid', grid(5)],
    ['line', line(25)],
    ['ring', ring(25)],
    ['star', starTopology(25)],
    ['binary tree', treeTopology(25, 2)],
    ['4-ary tree', treeTopology(25, 4)],
  ])('shows all 24 first deliveries of a %s in the space of an 80x24 screen', (_, topology) => {
    const lines = draw(topology, 900, { canvas: { width: 76, height: 11 } })
    expect(
      lines
        .slice(0, -1)
        .join('')
        .match(/[▶◀▲▼]/g),
    ).toHaveLength(24)
    expect(lines.at(-1)).not.toContain('not drawn')
  })

  it("keeps a grid's vertical edges, or says that it doesn't", () => {
    expect(
      draw(grid(5), 50, { canvas: { height: 10 } })
        .join('')
        .match(/┊/g),
    ).toHaveLength(20)
    expect(draw(grid(5), 50, { canvas: { height: 9 } }).at(-1)).toContain('not drawn')
  })

  it("emphasizes the selected node's path once the value has arrived", () => {
    const cursor = { node: 'n3' }
    expect(draw(line(4), 200, { cursor })[0]).toMatch(/^◆ n1 ━+▶● n2 ━+▶● n3 ─+▶● n4$/)
    expect(draw(line(4), 115, { cursor })[0]).not.toContain('━')
  })

  it('groups a mesh by the sides of a partition, and counts the links that it omits', () => {
    const links = [{ from: ['n1', 'n3'], to: ['n2', 'n4'] }]
    const plan = { faults: [{ kind: 'partition', name: 'p', from: 0, to: 5000, links } as const] }
    const lines = draw(fullMeshTopology(4), 200, { plan })
    const listSide = (side: number) => lines.flatMap((text) => text.split('░')[side]?.match(/n\d/g) ?? [])
    expect([listSide(0), listSide(1)]).toEqual([
      ['n1', 'n3'],
      ['n2', 'n4'],
    ])
    expect(lines.join('\n')).toMatch(/×.*░.*! n2\n.*2 dropped/)
    expect(lines.at(-1)).toContain('2 of 5 used links not drawn')
  })

  it('marks duplicates on request, but never a first delivery', () => {
    const countMarks = (topology: Topology, marksDuplicates: boolean) =>
      draw(topology, 200, { cursor: { marksDuplicates } }).slice(0, -1).join('').split('≡').length - 1
    expect(countMarks(ring(5), true)).toBe(2)
    expect(countMarks(ring(5), false)).toBe(0)
    expect(countMarks(line(5), true)).toBe(0)
  })

  it("puts each node's time next to its own name", () => {
    const canvas = { width: 76, isAnnotated: true }
    const tree = draw(treeTopology(15, 2), 900, { canvas }).join('\n')
    expect(tree).toMatch(/n2 \+10ms .*n4 \+20ms .*n8 \+30ms/)
    expect(draw(ring(6), 900, { canvas }).join('\n')).toContain('n3 at 120 ms')
  })

  it("counts a link's messages, and doesn't call a dropped message unsent", () => {
    const text = draw(line(2), 900, {
      plan: { faults: [{ kind: 'crash', node: 'n2', at: 0 }] },
      cursor: { focus: { from: 'n1', to: 'n2', unsent: true } },
      canvas: { isAnnotated: true },
    }).join('\n')
    expect(text).toContain('1 copy dropped')
    expect(text).toContain('no more copies in this run')
  })

  it('draws small clusters as boxes that fit and stay still', () => {
    for (const topology of [
      line(2),
      line(4),
      ring(4),
      starTopology(4),
      fullMeshTopology(3),
      fullMeshTopology(4),
    ]) {
      for (const width of [28, 44, 76, 116]) {
        const frames = [99, 115, 900].map((at) =>
          draw(topology, at, { canvas: { width, isAnnotated: true } }),
        )
        const corners = frames.map((lines) =>
          lines.map((text) => [...text.matchAll(/╭ n\d/g)].map(({ index }) => index)),
        )
        expect(corners[0]?.flat()).toHaveLength(Object.keys(topology).length)
        expect(corners.slice(1)).toEqual([corners[0], corners[0]])
        expect(Math.max(...frames.flat().map((text) => stringWidth(text)))).toBeLessThanOrEqual(width)
      }
    }
  })

  it('labels the arrows between boxes, and names the link that it omits', () => {
    const canvas = { width: 76, isAnnotated: true, symbols: asciiSymbols }
    const text = draw(fullMeshTopology(4), 900, { canvas }).join('\n')
    expect(text.match(/first delivery -+>/g)).toHaveLength(3)
    expect(text).toContain('link n2-n3 not drawn')
    expect(text).toMatch(/^[ -~\n]*$/)
  })

  it('supports ASCII-only output', () => {
    expect(draw(ring(6), 115, { canvas: { symbols: asciiSymbols } }).join('')).toMatch(/^[ -~]*$/)
  })
})
