import { describe, expect, it } from 'vitest'
import {
  checkNoLostValues,
  checkNoPhantoms,
  coerceToOtherType,
  findWrites,
} from '../../../../lib/rules/checks/values/set-workload.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, request, simulateProgram, workload } from '../../../support/run.ts'

const check = (main: ProgramMain, plan: Parameters<typeof simulateProgram>[1] = {}) =>
  checkNoLostValues(
    simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000, ...plan }),
    workload,
  )

describe("checkNoLostValues doesn't fail", () => {
  it('when every value reaches every node', () => {
    expect(check(sendOnceProgram)).toEqual({ kind: 'holds' })
  })

  it('when no value was acknowledged or stored', () => {
    expect(check((node) => node.on('read', () => ({ type: 'read_ok', messages: [] }))).kind).toBe('skipped')
  })

  it('when the node that lacks a value is down at the end', () => {
    expect(check(storeOnlyProgram, { faults: [{ kind: 'crash', node: 'n2', at: 50 }] })).toEqual({
      kind: 'holds',
    })
  })
})

describe('checkNoLostValues fails', () => {
  it('when a node lacks an acknowledged value at the end', () => {
    expect(check(storeOnlyProgram)).toMatchObject({ reason: 'value-missing', at: 1000, value: 42 })
  })

  it('with every node that lacks the value', () => {
    const finding = check(storeOnlyProgram, { nodes: ['n1', 'n2', 'n3'] })
    expect(finding).toMatchObject({ nodes: ['n2', 'n3'] })
  })

  it('when the only node omits the value from reads', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('read', () => ({ type: 'read_ok', messages: [] }))
    }
    expect(check(main, { nodes: ['n1'] })).toMatchObject({ nodes: ['n1'] })
  })

  it.each([
    ['unacknowledged', undefined],
    ['rejected', { type: 'error', code: 11 }],
  ])("when a stored but %s value doesn't spread", (_, reply) => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        return reply
      })
    }
    expect(check(main)).toMatchObject({ reason: 'unacked-value-missing', at: 1000, value: 42 })
  })

  it('with the first lost value and the total', () => {
    const operations = [broadcast(100, 'n1', 'a'), broadcast(200, 'n2', 'b'), broadcast(300, 'n1', 'c')]
    expect(check(storeOnlyProgram, { operations })).toMatchObject({
      value: 'a',
      message: expect.stringContaining('2 other values had'),
    })
  })
})

/** Appends `messages` to its reads after a client sends "go". */
const appendToReads = (messages: unknown[]) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  let extra: unknown[] = []
  node.on('go', () => {
    extra = messages
    return { type: 'go_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen, ...extra] }))
}

describe('checkNoPhantoms', () => {
  const checkWithExtras = (messages: unknown[]) =>
    checkNoPhantoms(
      simulateProgram(appendToReads(messages), {
        nodes: ['n1'],
        operations: [broadcast(100, 'n1', 42), request(200, 'n1', 'go', 'c2')],
      }),
      workload,
    )

  it('passes when each value was broadcast and appears once', () => {
    expect(checkWithExtras([])).toEqual({ kind: 'holds' })
  })

  it.each([
    [42, 'duplicate-value'],
    [7, 'phantom-value'],
    ['42', 'coerced-value'],
  ])('reports an extra %j as %s', (value, reason) => {
    expect(checkWithExtras([value])).toMatchObject({ reason, at: 200, value })
  })

  it('shows both copies of a value that a node appended twice', () => {
    const appends = (node: Node) => {
      const messages: unknown[] = []
      node.on('broadcast', ({ message }) => {
        for (const _ of [1, 2]) node.send('n2', { type: 'copy', message })
      })
      node.on('copy', ({ message }) => void messages.push(message))
      node.on('read', () => ({ type: 'read_ok', messages }))
    }
    const run = simulateProgram(appends, { nodes: ['n1', 'n2'], operations: [broadcast(100, 'n1', 42)] })
    const copies = run.messages().map(({ deliveries }) => ({ eventId: deliveries[0]?.id }))
    expect(checkNoPhantoms(run, workload)).toMatchObject({ steps: [{}, ...copies, {}] })
  })
})

describe('coerceToOtherType', () => {
  it.each<[string | number, string | number | undefined]>([
    [1, '1'],
    ['1', 1],
    ['2.5', 2.5],
    [0, '0'],
    ['', undefined],
    [' ', undefined],
    ['one', undefined],
    ['Infinity', undefined],
  ])('converts %j to %j', (value, expected) => {
    expect(coerceToOtherType(value)).toBe(expected)
  })
})

it('findWrites keeps both requests when two clients write the same value', () => {
  const run = simulateProgram(sendOnceProgram, {
    operations: [broadcast(100, 'n1', 5, 'c1'), broadcast(100, 'n2', 5, 'c2')],
  })
  expect(
    findWrites(run, workload)
      .get(5)
      ?.map(({ client }) => client),
  ).toEqual(['c1', 'c2'])
})
