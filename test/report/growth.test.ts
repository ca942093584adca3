import { expect, it } from 'vitest'
import { findGrowth } from '../../lib/report/growth.ts'
import type { Json } from '../../lib/simulator/protocol/message.ts'
import { simulateProgram } from '../support/run.ts'

/** n1 gossips every 100 ms until it reaches a cap. There's one write, at 250 ms. */
function findGrowthOf(getState: (round: number) => Json, caps = {}) {
  let round = 0
  const run = simulateProgram(
    (node) => {
      if (node.id === 'n1')
        node.every(100, () => node.send('n2', { type: 'gossip', state: getState(round++) }))
    },
    { caps, operations: [{ at: 250, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 1 } }] },
  )
  expect(run.trace.end.kind).toBe('capped')
  return findGrowth(run)
}

const tag = 'x'.repeat(20)
const multiply = (round: number) => ({ dead: [], adds: Array(10 ** round).fill(tag) })

it('finds the nested field, its size beside the writes, and its repeated entries', () => {
  const growth = findGrowthOf(multiply)
  expect(growth).toMatchObject({ field: 'state.adds', examples: [{ text: `"${tag}"`, copies: 10_000 }] })
  expect(growth?.samples.map(({ entries }) => entries)).toEqual([1, 10, 100, 1000, 10_000])
  expect(growth?.samples.map(({ writes }) => writes)).toEqual([0, 0, 1, 1, 1])
})

it('treats an object with many keys as the collection', () => {
  expect(findGrowthOf((round) => Object.fromEntries(multiply(round).adds.entries()))?.field).toBe('state')
})

it.each([10, 100_000])("doesn't blame a field of about %i bytes for a sudden oversized message", (size) => {
  expect(findGrowthOf((round) => 'x'.repeat(round < 5 ? size + 10 * round : 2e6))).toBeUndefined()
})

it("doesn't blame a field for the number of messages", () => {
  expect(findGrowthOf((round) => multiply(Math.min(round, 4)), { messages: 10 })).toBeUndefined()
})
