import { describe, expect, it } from 'vitest'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { buildNetworkPicture } from '../../../lib/render/pictures/network/picture.ts'
import { findKeyframes } from '../../../lib/render/viewer/keyframes.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { findCell } from '../../support/frames.ts'
import { runIsolatedLwwStore, write } from '../../support/lww-store.ts'
import { broadcast, floodTrace, line } from '../flood.ts'

describe('a store whose keys are overwritten', () => {
  const writes = [
    write(100, 'n1', 'milk'),
    write(300, 'n1', 'eggs'),
    write(500, 'n1', 'a', 'y'),
    write(700, 'n1', 'b', 'y'),
  ]
  const viewer = createViewer(runIsolatedLwwStore({}, writes, { until: 1000 }).trace, undefined)
  const { network } = viewer

  it("doesn't mark a write that was rightly overwritten", () => {
    const frame = buildTableFrame(network, 900)
    expect(frame.marks).toEqual([])
    expect(findCell(frame, 'n1', '"x"')).toMatchObject({ status: 'correct', text: '"eggs"' })
  })
})

describe.each<[string, Plan['faults']]>([
  ['partition', [{ kind: 'partition', name: 'p', from: 40, to: 500, links: [{ from: ['n1'], to: ['n2'] }] }]],
  ['crash', [{ kind: 'crash', node: 'n2', at: 40, restartAt: 500 }]],
])('a value that is dropped during a %s', (_, faults) => {
  const trace = floodTrace(line(2), [broadcast(100, 'n1', 42), broadcast(200, 'n1', 42)], { faults })
  const viewer = createViewer(trace, undefined)

  it('starts the timeline when the fault begins', () => {
    expect(Math.min(...findKeyframes(viewer.network, viewer.flow, undefined))).toBe(40)
  })

  it('draws a fault only until it ends', () => {
    const hasFault = (at: number) => {
      const { nodes, links } = buildNetworkPicture({ ...viewer, at })
      return nodes.some(({ state }) => state === 'down') || links.some(({ isCut }) => isCut)
    }
    expect([499, 500].map(hasFault)).toEqual([true, false])
  })
})

describe('the table of a broadcast', () => {
  const writes = [broadcast(100, 'n2', 1), broadcast(600, 'n2', 2), broadcast(700, 'n2', 3)]
  const frameAt = (at: number, faults: Plan['faults']) =>
    buildTableFrame(createViewer(floodTrace(line(2), writes, { faults }), undefined).network, at)

  it('counts the values written so far, in the headline and in its rows', () => {
    expect(frameAt(601, [])).toMatchObject({
      headline: '1 of 2 values on all nodes',
      rows: [{ label: '1' }, { label: '2' }],
    })
  })

  it("doesn't count a crashed node against the others", () => {
    const frame = frameAt(900, [{ kind: 'crash', node: 'n1', at: 40 }])
    expect(frame.headline).toBe('3 of 3 values on all running nodes')
    expect(findCell(frame, '1', 'reach').text).toBe('1/1')
  })
})
