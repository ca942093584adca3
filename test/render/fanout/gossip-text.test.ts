import { expect, it } from 'vitest'
import { runGossip } from '../../../lib/demos/fanout/gossip-run.ts'
import { buildGossipFrame } from '../../../lib/render/fanout/gossip-text.ts'
import { findCell } from '../../support/frames.ts'

it("puts each of a round's counts in its own column", () => {
  const rounds = [
    { sends: 0, arrivals: 1, duplicates: 0, drops: 0 },
    { sends: 6, arrivals: 3, duplicates: 2, drops: 1 },
  ]
  const frame = buildGossipFrame({ ...runGossip({ nodes: 9, fanout: 6, loss: 0.2 }, 1), rounds }, 1)
  const columns = ['reached', 'sent', 'new', 'dups', 'dropped']
  expect(columns.map((column) => findCell(frame, '1', column).text)).toEqual(['4/9', '6', '3', '2', '1'])
})
