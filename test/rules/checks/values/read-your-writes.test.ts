import { describe, expect, it } from 'vitest'
import { checkReadYourWrites } from '../../../../lib/rules/checks/values/read-your-writes.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const check = (main: (node: Node) => void) =>
  checkReadYourWrites(
    simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000 }),
    workload,
  )

/** Stores each value after a 400 ms delay. */
const createSlowStore = (ack: 'before' | 'after') => (node: Node) => {
  const messages: unknown[] = []
  node.on('broadcast', ({ message }, request) => {
    if (ack === 'before') node.reply(request, { type: 'broadcast_ok' })
    node.after(400, () => {
      messages.push(message)
      if (ack === 'after') node.reply(request, { type: 'broadcast_ok' })
    })
  })
  node.on('read', () => ({ type: 'read_ok', messages }))
}

describe('checkReadYourWrites', () => {
  it('passes when a value is stored immediately', () => {
    expect(check(storeOnlyProgram)).toEqual({ kind: 'holds' })
  })

  it('passes when the ack waits until the value is stored', () => {
    expect(check(createSlowStore('after'))).toEqual({ kind: 'holds' })
  })

  it('fails when the ack comes first', () => {
    expect(check(createSlowStore('before'))).toMatchObject({
      reason: 'ack-before-store',
      message: expect.stringContaining('400 ms'),
      at: 100,
      value: 42,
      steps: [{ at: 100 }, { node: 'n1', isCause: true }, { kind: 'learn', at: 500 }],
    })
  })
})
