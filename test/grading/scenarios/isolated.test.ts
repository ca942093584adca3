import { describe, expect, it } from 'vitest'
import {
  buildIsolatedPlan,
  type HistoryRequest,
  permutations,
  withDuplicates,
} from '../../../lib/grading/scenarios/isolated.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import { installBroadcastHandlers, sendOnceProgram } from '../../support/programs.ts'
import { simulateProgram, workload } from '../../support/run.ts'

const shared = {
  contract: {},
  observe: { request: { type: 'read' }, reply: 'read_ok', field: workload.list },
}
const told = (message: number): HistoryRequest => ({ body: { type: 'broadcast', message } })

describe('isolated replicas', () => {
  it('never hear of each other, however much they send', () => {
    const { index } = simulateProgram(
      sendOnceProgram,
      buildIsolatedPlan([[told(1)], [told(2), told(3)]], shared),
    )
    expect(index.serverMessages.map(({ drops }) => drops[0]?.reason)).toEqual(['cut', 'cut', 'cut'])
    expect([...index.replicaState.values()].map(({ holders }) => [...holders])).toEqual([
      ['n1'],
      ['n2'],
      ['n2'],
    ])
  })

  it('are asked in turn, each by a client of its own', () => {
    const { operations } = buildIsolatedPlan([[told(1), told(2)], [told(3)]], shared)
    expect(operations.map(({ at, client, node }) => [at, client, node])).toEqual([
      [10, 'c1', 'n1'],
      [20, 'c1', 'n1'],
      [10, 'c2', 'n2'],
    ])
  })

  it('can be handed what another one shows', () => {
    const merger = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('merge', ({ messages }) => {
        for (const message of messages) seen.add(message)
        return { type: 'merge_ok' }
      })
    }
    const handed: HistoryRequest[] = [
      { body: { type: 'read' }, replicaIndex: 0, at: 100 },
      { body: { type: 'merge' }, copies: { messages: 'messages' }, at: 100 },
    ]
    const { index } = simulateProgram(merger, buildIsolatedPlan([[told(1), told(2)], handed], shared))
    expect([...index.replicaState.values()].map(({ holders }) => [...holders])).toEqual([
      ['n1', 'n2'],
      ['n1', 'n2'],
    ])
  })
})

describe('orders', () => {
  it('are all there, each once', () => {
    const orders = permutations([1, 2, 3, 4]).map((order) => order.join(''))
    expect(new Set(orders).size).toBe(24)
    expect(orders.every((order) => [...order].sort().join('') === '1234')).toBe(true)
  })

  it('of nothing are one', () => {
    expect(permutations([])).toEqual([[]])
  })

  it('hold the same when some of it comes again', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const repeated = withDuplicates(createRng(seed, 'repeats'), [1, 2, 3], 2)
      expect(repeated).toHaveLength(5)
      expect(new Set(repeated)).toEqual(new Set([1, 2, 3]))
    }
  })
})
