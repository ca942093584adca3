import { describe, expect, it } from 'vitest'
import { findValueForwards } from '../../../../lib/rules/checks/values/forwarded-values.ts'
import { findPayloadValues } from '../../../../lib/rules/checks/values-in-message.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const values = new Set([1234, 5678, '1234'])

describe('findPayloadValues', () => {
  it.each([
    ['finds a value in any field', { type: 'x', value: 1234 }, [1234]],
    ['distinguishes numbers from strings', { type: 'x', value: '1234' }, ['1234']],
    ['deduplicates array items', { type: 'x', values: [1234, 5678, 5678] }, [1234, 5678]],
    ['finds nested values', { type: 'x', values: [{ v: 1234 }, { v: '1234' }] }, [1234, '1234']],
    ['ignores headers', { type: '1234', msg_id: 1234, in_reply_to: 5678 }, []],
    ['ignores substrings', { type: 'x', value: '1234!' }, []],
    ['prefers an array to a scalar field', { type: 'x', values: [1234], id: 5678 }, [1234]],
    ['finds nothing when two scalar fields match', { type: 'x', value: 1234, id: 5678 }, []],
  ])('%s', (_, body, expected) => {
    expect(findPayloadValues(body, values)).toEqual(expected)
  })
})

/** n1 sends n2 the same request `attempts` times. */
const repeatRequest = (attempts: number, intervalMs: number, replyDelayMs: number) => (node: Node) => {
  installBroadcastHandlers(node, (message) => {
    const send = () =>
      void node.rpc('n2', { type: 'store', message }, { timeoutMs: intervalMs }).catch(() => {})
    for (let round = 0; round < attempts; round++) node.after(1 + round * intervalMs, send)
  })
  node.on('store', (_, message) => {
    node.after(replyDelayMs, () => node.reply(message, { type: 'store_ok' }))
  })
}

const countForwards = (main: (node: Node) => void) =>
  findValueForwards(simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 3000 }), workload)
    .length

describe('findValueForwards', () => {
  it.each([
    ['excludes a retry after 250 ms without a reply', repeatRequest(3, 250, 1000), 1],
    ['includes a request that was repeated sooner', repeatRequest(3, 200, 1000), 3],
    ['includes a request that was repeated after its reply', repeatRequest(3, 250, 1), 3],
  ])('%s', (_, main, count) => {
    expect(countForwards(main)).toBe(count)
  })

  it('includes repeated one-way messages', () => {
    const sendTwice = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      if (node.id !== 'n1') return
      for (const ms of [200, 600])
        node.after(ms, () => node.send('n2', { type: 'store', message: [...seen][0] }))
    }
    expect(countForwards(sendTwice)).toBe(2)
  })
})
