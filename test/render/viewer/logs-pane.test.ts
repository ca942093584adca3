import { expect, it } from 'vitest'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { layoutLogRows } from '../../../lib/render/pictures/logs-pane.ts'
import { createPlan } from '../../support/run.ts'

it.each([
  [76, '12'],
  [116, 'program.ts:12'],
])("shows a log's source line in a pane %i columns wide", (width, location) => {
  const network = buildNetworkView({
    version: 1,
    plan: createPlan(),
    events: [
      { id: 0, at: 0, kind: 'log', node: 'n1', text: 'hi', location: { file: 'program.ts', line: 12 } },
    ],
    end: { kind: 'finished', at: 10 },
  })
  expect(layoutLogRows(network, width)).toMatchObject([{ location, text: 'hi' }])
})
