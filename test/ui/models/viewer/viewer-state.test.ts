import { assert, describe, expect, it } from 'vitest'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { buildNetworkPicture } from '../../../../lib/ui/models/network/picture.ts'
import { findKeyframes } from '../../../../lib/ui/models/playback/keyframes.ts'
import { buildPropagationModel } from '../../../../lib/ui/models/table/build-table.ts'
import { listEventsUntil } from '../../../../lib/ui/models/table/column-history.ts'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { listRunGlyphs } from '../../../../lib/ui/text/viewer/help-text.ts'
import { runIsolatedLwwStore, write } from '../../../support/lww-store.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { plainStyle } from '../../style.ts'

describe('a store whose keys are overwritten', () => {
  const writes = [
    write(100, 'n1', 'milk'),
    write(300, 'n1', 'eggs'),
    write(500, 'n1', 'a', 'y'),
    write(700, 'n1', 'b', 'y'),
  ]
  const viewer = createViewer(runIsolatedLwwStore({}, writes, { until: 1000 }).trace, undefined)
  const { network } = viewer
  const [milk, eggs, a] = network.propagation.values
  assert(milk && eggs && a)
  const overwrittenAt = milk.presence.get('n1')?.[0]?.to

  it('shows an overwrite at the time of the removal, not of the write', () => {
    const events = buildPropagationModel(network, { at: 900, since: 900 }).listEvents(0)
    expect(listEventsUntil(events, 900).map(({ at, label }) => [at, label])).toEqual([
      [milk.presence.get('n1')?.[0]?.from, 'written'],
      [overwrittenAt, 'written'],
      [overwrittenAt, 'overwritten'],
    ])
  })

  it("doesn't mark a write that was rightly overwritten", () => {
    const model = buildPropagationModel(network, { at: 900, since: 900 })
    expect(model.marked).toEqual([])
    expect(model.getCell('n1', 0).isCorrect).toBe(true)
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

it("explains each of the run screen's glyphs once", () => {
  const labels = listRunGlyphs(plainStyle(80)).flatMap(({ label }) => label.split(' '))
  expect(labels).toEqual(expect.arrayContaining([...'◆×!∅']))
  expect(new Set(labels).size).toBe(labels.length)
})

describe('the table of a broadcast', () => {
  const partition = {
    kind: 'partition',
    name: 'p',
    from: 40,
    to: 500,
    links: [{ from: ['n2'], to: ['n1'] }],
  } satisfies Plan['faults'][number]
  const writes = [broadcast(100, 'n2', 1), broadcast(600, 'n2', 2), broadcast(700, 'n2', 3)]
  const modelAt = (at: number, faults: Plan['faults']) =>
    buildPropagationModel(createViewer(floodTrace(line(2), writes, { faults }), undefined).network, {
      at,
      since: at,
    })

  it('lists a write before a drop at the same time', () => {
    const labels = listEventsUntil(modelAt(100, [partition]).listEvents(0), 100).map(({ label }) => label)
    expect(labels).toEqual(['partition', 'written', 'dropped'])
  })

  it('counts the values written so far, in the summary and in each row', () => {
    expect(modelAt(601, [])).toMatchObject({
      summary: '1 of 2 values on all nodes so far',
      writtenColumns: [0, 1],
    })
  })

  it("doesn't count a crashed node against the others", () => {
    expect(modelAt(900, [{ kind: 'crash', node: 'n1', at: 40 }]).summary).toBe(
      '3 of 3 values on all running nodes',
    )
  })
})
