import { describe, expect, it } from 'vitest'
import { sendsOnlyBatches } from '../../../../exercises/1-naive-broadcast/4-batching/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/ticker.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

/** Sends n2 the same batch for every broadcast. */
const sendBatch =
  (messages: Json): ProgramMain =>
  (node: Node) => {
    installBroadcastHandlers(node, () => node.send('n2', { type: 'batch', messages }))
    node.on('configure', () => ({ type: 'configure_ok' }))
  }

const simulate = (main: ProgramMain) =>
  simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000 })

/** Forwards each value in the given message type and field. */
const forwardAs = (type: string, field: string): ProgramMain => {
  return (node) => {
    const seen = installBroadcastHandlers(node, (message, src) => {
      const other = node.id === 'n1' ? 'n2' : 'n1'
      if (src !== other) node.send(other, { type, messages: [], [field]: [message] })
    })
    node.on(type, (body) => {
      for (const value of body[field]) seen.add(value)
    })
  }
}

describe('batch contents', () => {
  it('accepts max_batch values', () => {
    expect(applyRule(sendsOnlyBatches, simulate(sendBatch([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects more than max_batch values', () => {
    expect(
      applyRule(sendsOnlyBatches, simulate(sendBatch([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]))),
    ).toMatchObject({
      reason: 'batch-too-large',
      expected: 10,
      actual: 11,
      steps: [{ at: 100, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it("uses the sender's configured limit", () => {
    const body = { type: 'configure', max_batch: 2, max_delay_ms: 5 }
    const operations = [{ at: 50, client: 'c2', node: 'n1', body }, broadcast(100, 'n1', 42)]
    const run = simulateProgram(sendBatch([1, 2, 3]), { operations, until: 1000 })
    expect(applyRule(sendsOnlyBatches, run)).toMatchObject({
      reason: 'batch-too-large',
      expected: 2,
      actual: 3,
    })
  })

  it.each<[string, Json, object]>([
    ['a non-array', 42, { reason: 'malformed-batch', at: 100 }],
    ['an array of objects', [{ value: 42 }], { reason: 'malformed-batch', at: 100 }],
  ])('rejects %s', (_, messages, failure) => {
    expect(applyRule(sendsOnlyBatches, simulate(sendBatch(messages)))).toMatchObject(failure)
  })
})

describe('the source of a value', () => {
  it('accepts values sent in a batch', () => {
    expect(applyRule(sendsOnlyBatches, simulate(forwardAs('batch', 'messages')))).toEqual({ kind: 'holds' })
  })

  it.each([
    ['forward', 'messages'],
    ['batch', 'more'],
  ])('rejects values sent with type "%s" in field "%s"', (type, field) => {
    expect(applyRule(sendsOnlyBatches, simulate(forwardAs(type, field)))).toMatchObject({
      reason: 'value-outside-batch',
      at: 110,
      actual: { type, [field]: [42] },
      steps: [{ node: 'n1', value: 42 }],
    })
  })

  it('accepts a batched value that is stored when a later message arrives', () => {
    const main: ProgramMain = (node) => {
      const [stored, pending] = [installBroadcastHandlers(node), new Set<number>()]
      node.on('broadcast', ({ message }) => {
        stored.add(message)
        node.send('n2', { type: 'batch', messages: [message] })
        node.send('n2', { type: 'commit' })
      })
      node.on('batch', ({ messages }) => pending.add(messages[0]) && undefined)
      node.on('commit', () => {
        for (const value of pending) stored.add(value)
      })
    }
    expect(applyRule(sendsOnlyBatches, simulate(main))).toEqual({ kind: 'holds' })
  })
})

describe('a correct program', () => {
  const run = simulateProgram(correctProgram, {
    topology: { n1: ['n2'], n2: ['n1'] },
    operations: Array.from({ length: 25 }, (_, index) =>
      broadcast(100 + index, 'n1', index, `c${index + 1}`),
    ),
    until: 1000,
  })

  it('sends only valid batches', () => {
    expect(applyRule(sendsOnlyBatches, run)).toEqual({ kind: 'holds' })
  })
})
