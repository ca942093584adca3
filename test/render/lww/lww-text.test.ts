import { expect, it } from 'vitest'
import { formatReplicaStates } from '../../../lib/render/lww/format.ts'
import { renderLossRow, renderLwwDemo } from '../../../lib/render/lww/lww-text.ts'
import { runRaceInProcess } from '../../support/race.ts'
import { plainStyle } from '../style.ts'

it('counts the items of carts that are too long to list', () => {
  const lines = renderLwwDemo(runRaceInProcess({ clients: 2, writes: 6 }), plainStyle(120))
  expect(lines.join('\n')).toMatch(/replicas merge +6 items +12 items in 2 siblings/)
})

it('gives the losses as text if the chart has no room', () => {
  const stats = { clients: 2, skewMs: 0, acknowledged: 40, lost: { lww: 10, vv: 0 }, standardError: null }
  expect(renderLossRow(stats, plainStyle(40)).join(' ')).toMatch(/wins 25%.*vectors 0%/)
})

it('lists each replica if they disagree', () => {
  expect(formatReplicaStates({ n1: [['eggs']], n2: [] })).toBe('n1: eggs, n2: nothing')
})
