import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { fullMeshTopology, starTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Plan, Topology } from '../../../../lib/simulator/trace/plan.ts'
import {
  buildNetworkView,
  buildValueFlow,
  type NetworkCursor,
} from '../../../../lib/ui/text/network/network.ts'
import { renderNetwork } from '../../../../lib/ui/text/network/render.ts'
import { asciiSymbols } from '../../../../lib/ui/text/symbols.ts'
import { broadcast, floodTrace, grid, line, ring } from '../flood.ts'
import { plainPen } from '../pen.ts'

function draw(
  topology: Topology,
  at: number,
  {
    plan = {},
    shown = {},
    size = { width: 60, height: 16 },
    symbols = plainPen(0).symbols,
  }: {
    plan?: Partial<Plan>
    shown?: Partial<NetworkCursor>
    size?: { width: number; height: number }
    symbols?: object
  } = {},
): string[] {
  const network = buildNetworkView(floodTrace(topology, [broadcast(100, 'n1', 42)], plan))
  const spread = buildValueFlow(network, network.propagation.values[0])
  const moment = { at, since: at - 8, node: undefined, focus: undefined, ...shown }
  return renderNetwork(network, spread, moment, {
    ...plainPen(60),
    ...size,
    ...{ symbols: symbols as never },
  })
}

describe('a cluster at a moment', () => {
  it('shows who knows the value, who just learned it, and where it is under way', () => {
    expect(draw(line(5), 115)).toEqual([
      '◆n1━━━━━━━━━━━◉n2━━━━━▸━━━━━○n3───────────○n4───────────○n5',
      '▸ under way  ◉ just learned  ◆ had it first  ○ not yet',
    ])
  })

  it('marks whom it never reaches, by which lost message', () => {
    const links = [{ from: ['n2'], to: ['n3'] }]
    const cut = { kind: 'partition', name: 'p', from: 0, to: 5000, links } as const
    expect(draw(line(3), 130, { plan: { faults: [cut] } })[0]).toMatch(/^◆n1━+●n2╌+╳╌+⊘n3$/)
    const crash = { kind: 'crash', node: 'n3', at: 0 } as const
    expect(draw(line(3), 130, { plan: { faults: [crash] } })[0]).toMatch(/^◆n1━+●n2╌+×╌+✖n3$/)
  })

  it('marks an edge over which a value should have gone and did not', () => {
    // n2 never hears of its neighbour n3, so it sends it nothing.
    const oneSided = { n1: ['n2'], n2: ['n1'], n3: ['n2'] }
    expect(draw(oneSided, 130)[0]).toMatch(/^◆n1━+●n2╌+∅╌+⊘n3$/)
    const focus = { from: 'n1', to: 'n3', unsent: true }
    expect(draw(fullMeshTopology(3), 50, { shown: { focus } }).join('')).toContain('∅')
  })

  it('draws what was sent where the topology has no edge, past the nodes in between, and says so', () => {
    const sent = floodTrace(fullMeshTopology(3), [broadcast(100, 'n1', 42)])
    const network = buildNetworkView({ ...sent, plan: { ...sent.plan, topology: line(3) } })
    const spread = buildValueFlow(network, network.propagation.values[0])
    const shown = { at: 200, since: 150, node: undefined, focus: undefined }
    const text = renderNetwork(network, spread, shown, { ...plainPen(60), height: 16 })
    expect(text.slice(0, 2)).toEqual(['◆n1━━━━━━━━━━━●n2━━━━━━━━━━━●n3', '╰━━━━━━━━━━━━━≠━━━━━━━━━━━━━╯'])
    expect(text.at(-1)).toContain('≠ sent to no neighbour')
    const underWay = renderNetwork(network, spread, { ...shown, at: 101 }, { ...plainPen(60), height: 16 })
    expect(underWay[1]).toMatch(/^╰━+▸━+≠━+╯$/)
  })

  it('groups the nodes by the hops that the value took, where its messages would hide the topology', () => {
    const sent = floodTrace(fullMeshTopology(9), [broadcast(100, 'n1', 42)])
    const network = buildNetworkView({ ...sent, plan: { ...sent.plan, topology: grid(3) } })
    const shown = { at: 200, since: 150, node: undefined, focus: undefined }
    const canvas = { ...plainPen(60), height: 16 }
    const text = renderNetwork(network, buildValueFlow(network, network.propagation.values[0]), shown, canvas)
    expect(text.slice(0, 2)).toEqual(['origin  ◆n1', '1 hop   ●n2 ●n3 ●n4 ●n5 ●n6 ●n7 ●n8 ●n9'])
    expect(renderNetwork(network, buildValueFlow(network, undefined), shown, canvas)[0]).toMatch(
      /^nodes +○n1 /,
    )
  })

  it('draws a partition on the edges that it cuts, while it stands', () => {
    const links = [{ from: ['n4'], to: ['n5'] }]
    const plan = { faults: [{ kind: 'partition', name: 'p', from: 20, to: 60, links } as const] }
    expect(draw(line(5), 40, { plan })[0]).toMatch(/n4─+╳─+○n5$/)
    expect(draw(line(5), 70, { plan })[0]).toMatch(/n4─+○n5$/)
  })

  it('keeps every node in its place as time passes', () => {
    for (const topology of [ring(6), grid(5), starTopology(7), fullMeshTopology(25), grid(7)]) {
      const places = (at: number) =>
        draw(topology, at).map((text) => [...text.matchAll(/n\d+/g)].map((m) => m.index))
      expect(places(125)).toEqual(places(99))
    }
  })

  it('of many nodes groups them by their distance, and names the one in question', () => {
    const text = draw(grid(10), 115, { shown: { node: 'n57' }, size: { width: 60, height: 12 } })
    expect(text[1]).toMatch(/^1-2 hops +◉ ◉ ○ ○ ○$/)
    expect(text.join('\n').match(/n\d+/g)).toEqual(['n57'])
    expect(text.join('').match(/[◆◉○](?! just| had| not)/g)).toHaveLength(100)
  })

  it('fits any room, and every node is in it where it is not tiny', () => {
    for (const topology of [
      line(25),
      ring(5),
      grid(5),
      starTopology(9),
      fullMeshTopology(5),
      fullMeshTopology(25),
    ]) {
      for (const size of [
        { width: 38, height: 9 },
        { width: 80, height: 12 },
        { width: 130, height: 30 },
      ]) {
        const lines = draw(topology, 115, { size })
        expect(lines.length).toBeLessThanOrEqual(size.height)
        expect(Math.max(...lines.map((text) => stringWidth(text)))).toBeLessThanOrEqual(size.width)
        const signs = lines
          .slice(0, -1)
          .join('')
          .match(/[◆◉●○]/g)
        expect(signs).toHaveLength(Object.keys(topology).length)
      }
    }
  })

  it('can be drawn with the letters of a typewriter', () => {
    expect(draw(ring(6), 115, { symbols: asciiSymbols }).join('')).toMatch(/^[ -~]*$/)
  })
})
