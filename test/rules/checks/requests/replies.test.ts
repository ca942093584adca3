import { describe, expect, it } from 'vitest'
import {
  afterMalformedReply,
  checkReplies,
  type ReplySchemas,
} from '../../../../lib/rules/checks/requests/replies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, read, request, simulateProgram } from '../../../support/run.ts'

const schemas: ReplySchemas = {
  broadcast: { type: 'broadcast_ok', fields: {}, isStrict: true },
  read: { type: 'read_ok', fields: { messages: 'values' }, isStrict: true },
}

const check = (main: (node: Node) => void, plan: Partial<Plan> = {}) =>
  checkReplies(simulateProgram(main, { operations: [read(100, 'n1', 'c1')], ...plan }), schemas)

/** Uses `handler` for client reads, but replies correctly to the observer (c0). */
const handleReads = (handler: (node: Node) => unknown) => (node: Node) => {
  node.on('read', (_, { src }) => (src === 'c0' ? { type: 'read_ok', messages: [] } : handler(node)) as never)
}

const replyAfter = (ms: number) => (node: Node) => {
  node.on('read', (_, message) => {
    if (message.src !== 'c0') node.after(ms, () => node.reply(message, { type: 'read_ok', messages: [] }))
  })
}

describe('checkReplies passes', () => {
  it.each([
    ['each reply has the documented type and fields', [broadcast(100, 'n1', 1), read(200, 'n2')]],
    ['the request type has no schema', [request(100, 'n1', 'constructor')]],
  ])('when %s', (_, operations) => {
    expect(check(storeOnlyProgram, { operations })).toEqual({ kind: 'holds' })
  })

  it.each([{}, { since: 3 }])('with or without an optional field: %j', (fields) => {
    const optional: ReplySchemas = {
      read: { type: 'read_ok', fields: { messages: 'values', 'since?': 'integer' }, isStrict: true },
    }
    const main = handleReads(() => ({ type: 'read_ok', messages: [], ...fields }))
    const run = simulateProgram(main, { operations: [read(100, 'n1', 'c1')] })
    expect(checkReplies(run, optional)).toEqual({ kind: 'holds' })
  })

  it.each<[string, Plan['faults'][number]]>([
    ['was down', { kind: 'crash', node: 'n1', at: 50 }],
    ['was paused for too long', { kind: 'pause', node: 'n1', from: 50, to: 9000 }],
    ['was paused to the end', { kind: 'pause', node: 'n1', from: 50, to: 20_000 }],
  ])("when a node didn't reply because it %s", (_, fault) => {
    expect(check(storeOnlyProgram, { faults: [fault] })).toEqual({ kind: 'holds' })
  })

  it('when a node crashed before it could reply', () => {
    expect(check(replyAfter(500), { faults: [{ kind: 'crash', node: 'n1', at: 300 }] })).toEqual({
      kind: 'holds',
    })
  })
})

describe('checkReplies fails', () => {
  const neverReply = handleReads(() => {})

  it('when there is no reply', () => {
    expect(check(neverReply)).toMatchObject({
      reason: 'no-reply',
      at: 100,
      steps: [{ kind: 'send' }, { kind: 'missing', node: 'n1', at: 5100 }],
    })
  })

  it('when a repeated request gets no reply, and points to the first reply', () => {
    const onlyOnce = (node: Node) => {
      const seen = new Set()
      node.on('broadcast', ({ message }) => {
        if (seen.has(message)) return undefined
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
    }
    const operations = [broadcast(100, 'n1', 1), broadcast(200, 'n1', 2), broadcast(300, 'n1', 1)]
    const { at, steps } = expectFailure(check(onlyOnce, { operations }))
    expect(at).toBe(300)
    expect(steps[0]).toMatchObject({ kind: 'send', node: 'n1', at: 100 })
  })

  it('when the run ends without a reply', () => {
    expect(check(neverReply, { until: 1000 })).toMatchObject({ reason: 'no-reply' })
  })

  it('when the reply comes after the timeout', () => {
    expect(check(replyAfter(6000))).toMatchObject({
      reason: 'late-reply',
      steps: [{ at: 100 }, { at: 6100 }],
    })
  })

  it('when node.filter rejects the request', () => {
    const rejectAll = (node: Node) => {
      storeOnlyProgram(node)
      node.filter(() => false)
    }
    expect(expectFailure(check(rejectAll)).steps.at(-1)).toMatchObject({ kind: 'drop', node: 'n1', at: 100 })
  })

  it('when the reply is an error', () => {
    const busy = handleReads((node) => {
      throw node.error(11, 'busy')
    })
    expect(check(busy)).toMatchObject({
      reason: 'error-reply',
      message: expect.stringContaining('error 11: busy.'),
    })
  })

  it.each([
    [{ type: 'list' }, 'wrong-reply-type', 'type "list"'],
    [{ type: 'read_ok' }, 'missing-field', 'field "messages".'],
    [{ type: 'read_ok', messages: [], count: 0 }, 'extra-field', 'field "count",'],
    [{ type: 'read_ok', messages: [], count: 0, since: 1 }, 'extra-field', 'fields "count" and "since",'],
  ])('when the reply is %j', (body, reason, detail) => {
    expect(check(handleReads(() => body))).toMatchObject({
      reason,
      message: expect.stringContaining(detail),
      skipsLaterChecks: afterMalformedReply,
    })
  })

  it.each([
    [3, 'not-an-array', "but 3 isn't an array"],
    [[3], 'not-an-object', "but 3 isn't an object"],
    [[{ id: 1 }, {}], 'missing-field', 'but {} is missing'],
  ])('when a field that should hold records is %j', (messages, reason, detail) => {
    const main = handleReads(() => ({ type: 'read_ok', messages }))
    const records: ReplySchemas = {
      read: { type: 'read_ok', fields: { messages: 'values' }, items: { messages: ['id'] } },
    }
    const run = simulateProgram(main, { operations: [read(100, 'n1', 'c1')] })
    expect(checkReplies(run, records)).toMatchObject({ reason, message: expect.stringContaining(detail) })
  })

  it('without marking a missing reply or an error as malformed', () => {
    expect(expectFailure(check(neverReply)).skipsLaterChecks).toBeUndefined()
    expect(
      expectFailure(check(handleReads(() => ({ type: 'error', code: 11 })))).skipsLaterChecks,
    ).toBeUndefined()
  })
})

it('explains a missing reply with both the wait chain and a logged error', () => {
  const main = (node: Node) => {
    node.on('lookup', () =>
      node.id === 'n2' ? node.rpc('n1', { type: 'lookup' }, { timeoutMs: 60_000 }) : new Promise(() => {}),
    )
    handleReads(() => {
      node.log('TypeError: oops')
      return node.rpc('n2', { type: 'lookup' }, { timeoutMs: 60_000 })
    })(node)
  }
  expect(expectFailure(check(main)).steps.slice(1)).toMatchObject([
    { link: { from: 'n1', to: 'n2' } },
    { kind: 'log', node: 'n1' },
  ])
})

it("ignores extra fields in a reply that Maelstrom doesn't validate", () => {
  const main = handleReads(() => ({ type: 'read_ok', elements: [], count: 0 }))
  const run = simulateProgram(main, { operations: [read(100, 'n1', 'c1')] })
  expect(checkReplies(run, { read: { type: 'read_ok', fields: { elements: 'values' } } }).kind).toBe('holds')
})
