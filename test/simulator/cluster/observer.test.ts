import { describe, expect, it } from 'vitest'
import type { Message, Node } from '../../../lib/simulator/node/api.ts'
import { getObserverReadLabel } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, eventsOfKind, read, request, simulateProgram } from '../../support/run.ts'
import { throwing } from '../fixtures.ts'

/** Replies to "read" with the body supplied by the last "set". */
function scriptedProgram(node: Node): void {
  let reply: unknown = { type: 'read_ok', messages: [] }
  node.on('set', (body) => {
    reply = body.reply
    return { type: 'set_ok' }
  })
  node.on('read', () => reply as { type: string })
}

/** Observes a node that switches to the next read reply every 100 ms. */
function simulateReplies(replies: unknown[], plan: Partial<Plan> = {}) {
  const operations = replies.map((reply, index) => ({
    at: 100 * (index + 1),
    client: 'c1',
    node: 'n1',
    body: { type: 'set', reply: reply as never },
  }))
  return simulateProgram(scriptedProgram, { nodes: ['n1'], operations, contract: {}, ...plan })
}

const observeReplies = (replies: unknown[]) => listObservations(simulateReplies(replies))

function listObservations({ trace }: ReturnType<typeof simulateProgram>) {
  return trace.events.flatMap((event) => {
    if (event.kind === 'learn' || event.kind === 'forget' || event.kind === 'repeat')
      return [`${event.at} ${event.kind} ${JSON.stringify(event.value)}`]
    return event.kind === 'unreadable' ? [`${event.at} ${event.reason}`] : []
  })
}

const readOk = (...messages: unknown[]) => ({ type: 'read_ok', messages })

describe('the observer', () => {
  it('records a value as soon as its message arrives', () => {
    const run = simulateProgram(sendOnceProgram, { operations: [broadcast(100, 'n1', 42)] })
    expect(eventsOfKind(run, 'learn')).toMatchObject([
      { at: 100, node: 'n1', value: 42 },
      { at: 110, node: 'n2', value: 42 },
    ])
  })

  it.each([
    ['records several values at once', [readOk(1, 2)], ['100 learn 1', '100 learn 2']],
    ['distinguishes 1 from "1"', [readOk(1), readOk(1, '1')], ['100 learn 1', '200 learn "1"']],
    ['ignores the order of values', [readOk(1, 2), readOk(2, 1)], ['100 learn 1', '100 learn 2']],
    [
      'records a value being forgotten and relearned',
      [readOk(1), readOk(), readOk(1)],
      ['100 learn 1', '200 forget 1', '300 learn 1'],
    ],
    [
      'reports a duplicate value once',
      [readOk(1, 1), readOk(1, 1, 1), readOk(1), readOk(1, 1)],
      ['100 learn 1', '100 repeat 1'],
    ],
  ])('%s', (_, replies, expected) => {
    expect(observeReplies(replies)).toEqual(expected)
  })

  it('records the initial state', () => {
    const main = (node: Node) => node.on('read', () => ({ type: 'read_ok', messages: ['always'] }))
    expect(eventsOfKind(simulateProgram(main, { nodes: ['n1'] }), 'learn')).toMatchObject([
      { at: 0, value: 'always' },
    ])
  })
})

describe('an unreadable reply', () => {
  it.each<[string, unknown, string]>([
    ['wrong-type', { type: 'list' }, '"list".*"read_ok"'],
    ['not-json', { messages: [] }, 'type.*undefined'],
    ['error-reply', { type: 'error', code: 11, text: 'busy' }, '11.*busy'],
    ['missing-array', { type: 'read_ok' }, '"messages"'],
    ['missing-array', { type: 'read_ok', messages: 5 }, '"messages"'],
    ['invalid-value', readOk(1, [2]), 'messages\\[1]'],
  ])('is reported as %s for %j', (reason, reply, details) => {
    const run = simulateReplies([reply])
    expect(listObservations(run)).toEqual([`100 ${reason}`])
    expect(eventsOfKind(run, 'unreadable')[0]?.detail).toMatch(new RegExp(details))
  })

  it('is reported once per distinct problem', () => {
    expect(observeReplies([{ type: 'a' }, { type: 'a' }, readOk(1), { type: 'a' }])).toEqual([
      '100 wrong-type',
      '300 learn 1',
    ])
  })

  it('is reported if the request has no handler', () => {
    expect(findUnreadable(() => {})).toMatchObject([
      { reason: 'error-reply', detail: expect.stringContaining('10') },
    ])
  })

  it('is reported if the handler never resolves', () => {
    const main = (node: Node) => node.on('read', () => new Promise<undefined>(() => {}))
    expect(findUnreadable(main)).toMatchObject([{ reason: 'no-reply' }])
  })

  it('is reported without ending the run if a getter throws', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      node.on('read', () => ({
        get type(): string {
          throw new Error('access denied')
        },
      }))
    }
    const run = simulateProgram(main, { nodes: ['n1'], operations: [broadcast(100, 'n1', 1)] })
    expect(eventsOfKind(run, 'unreadable')).toMatchObject([{ reason: 'not-json' }])
    expect(run.index.operations[0]?.reply?.body.type).toBe('broadcast_ok')
  })
})

describe('an observer query', () => {
  it.each<[string, (node: Node) => void, string]>([
    ['a send', (node) => node.send('n2', { type: 'note' }), 'message'],
    ['an RPC', (node) => void node.rpc('n2', { type: 'note' }).catch(() => {}), 'message'],
    ['a timer', (node) => node.after(5, () => {}), 'timer'],
  ])('suppresses and reports %s in the handler', (_, action, sideEffect) => {
    const main = (node: Node) => {
      node.on('read', () => {
        action(node)
        return { type: 'read_ok', messages: [] }
      })
    }
    const run = simulateProgram(main, { nodes: ['n1'] })
    expect(eventsOfKind(run, 'unreadable')).toMatchObject([
      { reason: 'side-effect', detail: expect.stringContaining(sideEffect) },
    ])
    expect(run.index.sent).toEqual([])
  })

  it('may start a timer that it cancels', () => {
    const main = (node: Node) =>
      node.on('read', () => {
        node.after(5, () => node.send('n2', { type: 'note' })).cancel()
        return { type: 'read_ok', messages: [] }
      })
    const run = simulateProgram(main, { nodes: ['n1'] })
    expect([eventsOfKind(run, 'unreadable'), run.index.sent]).toEqual([[], []])
  })

  it('suppresses logging', () => {
    const main = (node: Node) => node.on('read', () => node.log('read') as never)
    expect(eventsOfKind(simulateProgram(main), 'log')).toEqual([])
  })

  it('does not use the network', () => {
    const run = simulateProgram(storeOnlyProgram, { operations: [broadcast(100, 'n1', 42)] })
    expect(run.index.sent.map(({ event }) => event.body.type)).toEqual(['broadcast', 'broadcast_ok'])
  })

  it('does not affect a pending client request', () => {
    const main = (node: Node) => {
      const pending: Message[] = []
      node.on('work', (_, message) => void pending.push(message))
      node.on('done', () => {
        for (const message of pending) node.reply(message, { type: 'work_ok' })
        return { type: 'done_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: [] }))
    }
    const run = simulateProgram(main, {
      operations: [request(100, 'n1', 'work'), request(200, 'n1', 'done', 'c2')],
    })
    expect(run.index.operations[0]?.reply).toMatchObject({
      at: 200,
      body: { type: 'work_ok', in_reply_to: 1 },
    })
  })

  it('ends the run if the handler throws', () => {
    const main = (node: Node) => node.on('read', throwing(new TypeError('oops')))
    expect(simulateProgram(main).trace.end).toMatchObject({
      kind: 'threw',
      at: 0,
      node: 'n1',
      while: getObserverReadLabel('read'),
      error: 'TypeError: oops',
    })
  })

  it('is skipped if the plan has no observer', () => {
    const plan = { observe: undefined, operations: [broadcast(100, 'n1', 42)] }
    const run = simulateProgram(sendOnceProgram, plan as unknown as Partial<Plan>)
    expect(eventsOfKind(run, 'learn')).toEqual([])
  })
})

it('the observer resets when a node restarts', () => {
  const run = simulateProgram(storeOnlyProgram, {
    nodes: ['n1'],
    faults: [{ kind: 'crash', node: 'n1', at: 200, restartAt: 300 }],
    operations: [broadcast(100, 'n1', 42), broadcast(400, 'n1', 42), read(500, 'n1')],
  })
  expect(eventsOfKind(run, 'learn').map(({ at }) => at)).toEqual([100, 400])
  expect(eventsOfKind(run, 'forget')).toEqual([])
})

function findUnreadable(main: (node: Node) => void) {
  return eventsOfKind(simulateProgram(main, { nodes: ['n1'] }), 'unreadable')
}

const put = (key: string, value: unknown) => ({ type: 'put', key, value })

/** Sends requests to a store, one every 100 ms, and observes the keys x and y. */
function observeStore(bodies: object[], options: { each?: boolean; part?: string } = {}) {
  const store = (node: Node) => {
    const entries = new Map<unknown, unknown>()
    node.on('put', ({ key, value, remove }) => {
      if (remove === true) entries.delete(key)
      else entries.set(key, value)
      return { type: 'put_ok' }
    })
    node.on('get', ({ key }) => {
      if (!entries.has(key)) throw node.error(20, 'no such key')
      return { type: 'get_ok', value: entries.get(key) as never }
    })
  }
  const operations = bodies.map((body, index) => ({
    at: 100 * (index + 1),
    client: 'c1',
    node: 'n1',
    body: body as never,
  }))
  const observe = { request: { type: 'get' }, reply: 'get_ok', field: 'value', keys: ['x', 'y'], ...options }
  const { trace } = simulateProgram(store, { nodes: ['n1'], operations, contract: {}, observe })
  return trace.events.flatMap((event) => {
    if (event.kind === 'learn' || event.kind === 'forget')
      return [`${event.at} ${event.kind} ${event.record?.key} = ${JSON.stringify(event.record?.value)}`]
    return event.kind === 'unreadable' ? [`${event.at} ${event.reason}`] : []
  })
}

describe('the key-value observer', () => {
  it('records writes and overwrites of the observed keys', () => {
    const observations = observeStore([put('x', 1), put('x', '1'), put('z', 1), put('y', null)])
    expect(observations).toEqual([
      '100 learn x = 1',
      '200 learn x = "1"',
      '200 forget x = 1',
      '400 learn y = null',
    ])
  })

  it('records deletions', () => {
    const remove = { type: 'put', key: 'y', remove: true }
    expect(observeStore([put('y', 0), remove])).toEqual(['100 learn y = 0', '200 forget y = 0'])
  })

  it('ignores the order of object fields', () => {
    const writes = [put('x', { a: 1, b: [2] }), put('x', { b: [2], a: 1 })]
    expect(observeStore(writes)).toEqual(['100 learn x = {"a":1,"b":[2]}'])
  })

  it('records each sibling by the selected property', () => {
    const siblings = [
      { value: 1, vc: {} },
      { value: 2, vc: {} },
    ]
    expect(observeStore([put('x', siblings)], { each: true, part: 'value' })).toEqual([
      '100 learn x = 1',
      '100 learn x = 2',
    ])
  })

  it('reports a missing or non-array field', () => {
    expect(observeStore([put('x', undefined)], { each: true })).toEqual(['100 missing-field'])
    expect(observeStore([put('x', 3)], { each: true })).toEqual(['100 missing-array'])
  })
})

it('the observer identifies records by their columns and reports a missing column', () => {
  const replies = [readOk({ age: 1, name: 'a' }), readOk({ name: 'a', age: 2 }), readOk({ name: 'a' })]
  const observe = { request: { type: 'read' }, reply: 'read_ok', field: 'messages', columns: ['name', 'age'] }
  const run = simulateReplies(replies, { observe })
  expect(eventsOfKind(run, 'learn').map(({ record }) => record)).toEqual([
    { name: 'a', age: 1 },
    { name: 'a', age: 2 },
  ])
  expect(eventsOfKind(run, 'forget').map(({ record }) => record)).toEqual([{ name: 'a', age: 1 }])
  expect(eventsOfKind(run, 'unreadable')[0]?.detail).toContain('messages[0].age')
})
