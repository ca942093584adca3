import { expect, it } from 'vitest'
import { createViewer } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { formatHeadline } from '../../../../lib/ui/text/viewer/plot-pane.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'

it('drops whole clauses to fit, and keeps the one about the value', () => {
  const viewer = { ...createViewer(floodTrace(line(3), [broadcast(100, 'n1', 42)]), undefined), at: 115 }
  expect([60, 40, 25].map((width) => formatHeadline(viewer, ' · ', { width }))).toEqual([
    'at 115 ms · 2 of 3 nodes have 42 · 1 in flight',
    'at 115 ms · 2 of 3 nodes have 42',
    '2 of 3 nodes have 42',
  ])
})
