import { describe, expect, it } from 'vitest'
import {
  checkReads,
  checkReadsArePure,
  checkReadsMatchState,
} from '../../../../lib/rules/checks/values/reads.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, simulateProgram, workload } from '../../../support/run.ts'

const operations = [broadcast(100, 'n1', 42), read(200, 'n1')]

describe('checkReadsArePure', () => {
  it('passes when reads reply immediately from memory', () => {
    expect(checkReadsArePure(simulateProgram(sendOnceProgram, { operations }))).toEqual({ kind: 'holds' })
  })

  it('fails when a read sends a message', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('read', () => {
        node.send('n2', { type: 'note' })
        return { type: 'read_ok', messages: [...seen] }
      })
    }
    expect(expectFailure(checkReadsArePure(simulateProgram(main, { operations })))).toMatchObject({
      at: 0,
      reason: 'unreadable-state',
    })
  })

  it('fails when a value disappears', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.after(300, () => seen.clear())
    }
    expect(expectFailure(checkReadsArePure(simulateProgram(main, { operations })))).toMatchObject({
      at: 300,
      reason: 'value-disappeared',
      value: 42,
    })
  })
})

it.each([
  [299, { kind: 'holds' }],
  [301, { reason: 'value-disappeared' }],
])('checkReads lets a value disappear at 300 ms only after its remove, sent at %i ms', (at, expected) => {
  const main = (node: Node) => {
    const seen = installBroadcastHandlers(node)
    node.on('remove', () => ({ type: 'remove_ok' }))
    node.after(300, () => seen.clear())
  }
  const remove = { at, client: 'c1', node: 'n1', body: { type: 'remove', message: 42 } }
  const run = simulateProgram(main, { operations: [...operations, remove] })
  expect(checkReads(run, { ...workload, removeType: 'remove' })).toMatchObject(expected)
})

/** Returns the true state to the observer (c0) and a transformed one to clients. */
const transformReads = (transform: (seen: unknown[]) => unknown[]) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('read', (_, { src }) => ({
    type: 'read_ok',
    messages: src === 'c0' ? [...seen] : transform([...seen]),
  }))
}

describe('checkReadsMatchState', () => {
  it('accepts the same values in any order', () => {
    const reversed = transformReads((seen) => seen.toReversed())
    const plan = { operations: [broadcast(100, 'n1', 1), broadcast(150, 'n1', 2), read(200, 'n1')] }
    expect(checkReadsMatchState(simulateProgram(reversed, plan), workload)).toEqual({ kind: 'holds' })
  })

  it('accepts an empty read after a restart', () => {
    const faults = [{ kind: 'crash', node: 'n1', at: 120, restartAt: 150 } as const]
    expect(checkReadsMatchState(simulateProgram(storeOnlyProgram, { operations, faults }), workload)).toEqual(
      { kind: 'holds' },
    )
  })

  it.each([
    ['read-omits-value', transformReads(() => []), 42],
    ['read-has-extra-value', transformReads((seen) => [...seen, '42']), '42'],
  ])('reports %s', (reason, main, value) => {
    const finding = checkReadsMatchState(simulateProgram(main, { operations }), workload)
    expect(finding).toMatchObject({ reason, at: 200, value })
  })

  it('ignores a delayed reply, since the state may have changed', () => {
    const slow = (node: Node) => {
      storeOnlyProgram(node)
      node.on('read', (_, message) => {
        if (message.src === 'c0') return { type: 'read_ok', messages: [] }
        node.after(50, () => node.reply(message, { type: 'read_ok', messages: [1, 2, 3] }))
        return undefined
      })
    }
    expect(checkReadsMatchState(simulateProgram(slow, { operations }), workload)).toEqual({ kind: 'holds' })
  })
})
