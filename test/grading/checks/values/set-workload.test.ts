import { describe, expect, it } from 'vitest'
import {
  checkNoLostValues,
  checkNoPhantoms,
  coerceToOtherType,
  getWritesByValue,
} from '../../../../lib/grading/checks/values/set-workload.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers, sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, request, simulateProgram, workload } from '../../../support/run.ts'

const lost = (main: ProgramMain, plan: Parameters<typeof simulateProgram>[1] = {}) =>
  checkNoLostValues(
    simulateProgram(main, { operations: [broadcast(100, 'n1', 42)], until: 1000, ...plan }),
    workload,
  )

describe('nothing is lost', () => {
  it('when every value reaches every node', () => {
    expect(lost(sendOnceProgram)).toEqual({ kind: 'holds' })
  })

  it('when nobody acknowledged a value and nobody shows it', () => {
    expect(lost((node) => node.on('read', () => ({ type: 'read_ok', messages: [] })))).toEqual({
      kind: 'idle',
      why: 'Not judged: no "broadcast" was acknowledged, and no "read" showed a value.',
    })
  })

  it('when the node that lacks a value is down at the end', () => {
    expect(lost(storeOnlyProgram, { faults: [{ kind: 'crash', node: 'n2', at: 50 }] })).toEqual({
      kind: 'holds',
    })
  })
})

describe('something is lost', () => {
  it('when a node lacks an acknowledged value at the end', () => {
    expect(expectFailure(lost(storeOnlyProgram))).toMatchObject({
      at: 100,
      message:
        '42 was acknowledged by n1 at 100 ms and should be known to both nodes; at the end, 1 s, n2 does not know it.',
    })
  })

  it('when several nodes lack it, and they are named', () => {
    const { message } = expectFailure(lost(storeOnlyProgram, { nodes: ['n1', 'n2', 'n3'] }))
    expect(message).toContain('n2 and n3 do not know it.')
  })

  it('when a single node does not show it', () => {
    const forgetful = (node: Node) => {
      storeOnlyProgram(node)
      node.on('read', () => ({ type: 'read_ok', messages: [] }))
    }
    expect(expectFailure(lost(forgetful, { nodes: ['n1'] })).message).toBe(
      '42 was acknowledged by n1 at 100 ms and its "read" should show it; at the end, 1 s, n1 does not know it.',
    )
  })

  it('when a value was seen somewhere, though nobody acknowledged it', () => {
    const silent = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message }) => void seen.add(message))
    }
    expect(expectFailure(lost(silent)).message).toMatch(/^42 was seen at 100 ms and should be known/)
  })

  it('when a value was seen, though its client was answered with an error', () => {
    const refusing = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        throw node.error(11, 'try again')
      })
    }
    expect(expectFailure(lost(refusing)).message).toMatch(/^42 was seen at 100 ms and should be known/)
  })

  it('when a node came back with empty memory', () => {
    const plan: Parameters<typeof simulateProgram>[1] = {
      faults: [{ kind: 'crash', node: 'n2', at: 200, restartAt: 300 }],
    }
    expect(expectFailure(lost(sendOnceProgram, plan)).message).toContain('n2 does not know it.')
  })

  it('and the message tells of the first value, and how many there are', () => {
    const operations = [broadcast(100, 'n1', 'a'), broadcast(200, 'n2', 'b'), broadcast(300, 'n1', 'c')]
    const { message } = expectFailure(lost(storeOnlyProgram, { operations }))
    expect(message).toMatch(/^"a" was acknowledged.* \(And 2 other values likewise\.\)$/)
  })
})

/** A node whose read shows `messages` from the moment a client says "go". */
const showing = (messages: unknown[]) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  let extra: unknown[] = []
  node.on('go', () => {
    extra = messages
    return { type: 'go_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen, ...extra] }))
}

describe('phantoms and duplicates:', () => {
  const found = (messages: unknown[]) =>
    checkNoPhantoms(
      simulateProgram(showing(messages), {
        nodes: ['n1'],
        operations: [broadcast(100, 'n1', 42), request(200, 'n1', 'go', 'c2')],
      }),
      workload,
    )

  it('none, when each value in a list was broadcast and stands in it once', () => {
    expect(found([])).toEqual({ kind: 'holds' })
  })

  it('a value that stands in a list twice', () => {
    expect(expectFailure(found([42]))).toMatchObject({
      at: 200,
      message:
        'At 200 ms the list in n1\'s "read" answer holds 42 more than once. Each value belongs in it once.',
    })
  })

  it('a value that nobody broadcast', () => {
    expect(expectFailure(found([7]))).toMatchObject({
      at: 200,
      message: 'At 200 ms n1 says it knows 7, which nobody ever sent with "broadcast".',
    })
  })

  it('a text for a number, with the number named', () => {
    expect(expectFailure(found(['42'])).message).toBe(
      'At 200 ms n1 says it knows "42", which nobody ever sent with "broadcast". 42 was: numbers and strings are different values.',
    )
  })
})

describe('the twin', () => {
  it.each<[string | number, string | number | undefined]>([
    [1, '1'],
    ['1', 1],
    ['2.5', 2.5],
    [0, '0'],
    ['', undefined],
    [' ', undefined],
    ['one', undefined],
    ['Infinity', undefined],
  ])('of %j is %j', (value, twin) => {
    expect(coerceToOtherType(value)).toBe(twin)
  })
})

it('a value that two clients bring in keeps both requests', () => {
  const ran = simulateProgram(sendOnceProgram, {
    operations: [broadcast(100, 'n1', 5, 'c1'), broadcast(100, 'n2', 5, 'c2')],
  })
  expect(
    getWritesByValue(ran, workload)
      .get('5')
      ?.map(({ client }) => client),
  ).toEqual(['c1', 'c2'])
})
