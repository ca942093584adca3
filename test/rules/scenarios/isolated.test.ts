import { describe, expect, it } from 'vitest'
import { broadcastDefaults, definePlans } from '../../../lib/authoring/entry-points/scenarios.ts'
import {
  type HistoryRequest,
  isolatedSetup,
  permutations,
  withDuplicates,
} from '../../../lib/rules/scenarios/isolated.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import { installBroadcastHandlers, sendOnceProgram } from '../../support/programs.ts'
import { simulateProgram } from '../../support/run.ts'

const buildPlan = (histories: HistoryRequest[][]) => definePlans(broadcastDefaults)(isolatedSetup(histories))
const write = (message: number): HistoryRequest => ({ body: { type: 'broadcast', message } })

describe('isolatedSetup', () => {
  it('drops every message between replicas', () => {
    const { index } = simulateProgram(sendOnceProgram, buildPlan([[write(1)], [write(2), write(3)]]))
    expect(index.serverMessages.map(({ drops }) => drops[0]?.reason)).toEqual([
      'partition',
      'partition',
      'partition',
    ])
    expect([...index.replicaState.values()].map(({ holders }) => [...holders])).toEqual([
      ['n1'],
      ['n2'],
      ['n2'],
    ])
  })

  it('gives each replica one client that sends requests in order', () => {
    const { operations } = buildPlan([[write(1), write(2)], [write(3)]])
    expect(operations.map(({ at, client, node }) => [at, client, node])).toEqual([
      [10, 'c1', 'n1'],
      [20, 'c1', 'n1'],
      [10, 'c2', 'n2'],
    ])
  })

  it("can copy one replica's state to another", () => {
    const merger = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('merge', ({ messages }) => {
        for (const message of messages) seen.add(message)
        return { type: 'merge_ok' }
      })
    }
    const transfer: HistoryRequest[] = [
      { body: { type: 'read' }, replicaIndex: 0, at: 100 },
      { body: { type: 'merge' }, copies: { messages: 'messages' }, at: 100 },
    ]
    const { index } = simulateProgram(merger, buildPlan([[write(1), write(2)], transfer]))
    expect([...index.replicaState.values()].map(({ holders }) => [...holders])).toEqual([
      ['n1', 'n2'],
      ['n1', 'n2'],
    ])
  })
})

describe('request orderings', () => {
  it('generates every permutation', () => {
    const orders = permutations([1, 2, 3, 4]).map((order) => order.join(''))
    expect(new Set(orders).size).toBe(24)
    expect(orders.every((order) => [...order].sort().join('') === '1234')).toBe(true)
  })

  it('generates one permutation of an empty array', () => {
    expect(permutations([])).toEqual([[]])
  })

  it('adds duplicates without changing the set of items', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const repeated = withDuplicates(createRng(seed, 'repeats'), [1, 2, 3], 2)
      expect(repeated).toHaveLength(5)
      expect(new Set(repeated)).toEqual(new Set([1, 2, 3]))
    }
  })
})
