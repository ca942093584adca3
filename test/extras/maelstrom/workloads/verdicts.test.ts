import { describe, expect, it } from 'vitest'
import type { RunTiming } from '../../../../lib/extras/maelstrom/workloads/overload.ts'
import { computeTestResults } from '../../../../lib/extras/maelstrom/workloads/results.ts'
import type { WorkloadName } from '../../../../lib/extras/maelstrom/workloads/settings.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { protocolViolation } from '../../../../lib/simulator/protocol/parse-line.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { gossip, runWorkload, simulateWorkload } from './run-workload.ts'

const replyWith = (type: string, reply: Body) => (node: Node) => node.on(type, () => reply)
const gossipAnd = (change: (node: Node) => void) => (node: Node) => {
  gossip(node)
  change(node)
}

describe('reply schemas', () => {
  it.each<[WorkloadName, string, Body, string | undefined]>([
    ['broadcast', 'broadcast', { type: 'broadcast_ok', message: 1 }, 'extra-field'],
    ['broadcast', 'read', { type: 'read_ok' }, 'missing-field'],
    ['broadcast', 'read', { type: 'read_ok', messages: {} }, 'wrong-value'],
    ['broadcast', 'read', { type: 'error', code: 11, extra: 1 }, undefined],
    ['g-set', 'add', { type: 'ok' }, 'wrong-type'],
    ['g-set', 'read', { type: 'read_ok', value: null }, undefined],
    ['g-counter', 'read', { type: 'read_ok', value: '1' }, 'wrong-value'],
    ['pn-counter', 'read', { type: 'read_ok', value: 0.5 }, 'wrong-value'],
    ['unique-ids', 'generate', { type: 'generate_ok' }, 'missing-field'],
    ['unique-ids', 'generate', { type: 'generate_ok', id: [null] }, undefined],
  ])('%s: replying to %s with %j', (workload, type, reply, kind) => {
    const { valid, warnings } = runWorkload(workload, gossipAnd(replyWith(type, reply)), { nodes: 1 })
    expect(warnings).toMatchObject(kind === undefined ? [] : [{ violation: { kind } }])
    if (kind !== undefined) expect(valid).toBe(false)
  })

  it('counts an occasional malformed reply as indeterminate', () => {
    let id = 0
    const results = runWorkload('unique-ids', (node) =>
      node.on('generate', () => (++id === 3 ? { type: 'generate_ok' } : { type: 'generate_ok', id })),
    )
    expect(results).toMatchObject({ valid: true, ops: { indeterminate: 1 }, warnings: [{ count: 1 }] })
  })

  it.each<Body>([
    { type: 'topology_ok', extra: 1 },
    { type: 'error', code: 10 },
  ])('rejects the topology reply %j', (reply) => {
    expect(runWorkload('broadcast', gossipAnd(replyWith('topology', reply)), { nodes: 1 }).valid).toBe(false)
  })

  it('requires every echo to succeed', () => {
    const failsOnN0 = (node: Node) =>
      node.on('echo', ({ echo }) =>
        node.id === 'n0' ? { type: 'error', code: 11 } : { type: 'echo_ok', echo },
      )
    expect(runWorkload('echo', failsOnN0).valid).toBe(false)
  })
})

describe('an overloaded machine', () => {
  const idle: RunTiming = { lateMs: { p99: 3, max: 120 }, starvation: 0.1 }
  const starved = { ...idle, starvation: 0.8 }
  const losesValues = simulateWorkload(
    'broadcast',
    gossipAnd((node) => node.on('gossip', () => {})),
  )

  it.each<[string, RunTiming]>([
    ['starved nodes, although the workbench was on time', starved],
    ['one long stall', { ...idle, lateMs: { p99: 3, max: 2000 } }],
    ['constant lag', { ...idle, lateMs: { p99: 200, max: 300 } }],
  ])('makes the verdict on lost values unknown after %s', (_, timing) => {
    expect(computeTestResults(losesValues, undefined, timing)).toMatchObject({
      valid: 'unknown',
      workload: { valid: 'unknown' },
      overload: { stallMs: timing.lateMs.max, starvation: timing.starvation },
    })
  })

  it("isn't blamed for lost values if it was idle", () => {
    expect(computeTestResults(losesValues, undefined, idle).valid).toBe(false)
  })

  const neverReplies = (node: Node) => node.on('echo', () => new Promise(() => {}))
  const countsTo = (value: number) => (node: Node) => {
    replyWith('add', { type: 'add_ok' })(node)
    replyWith('read', { type: 'read_ok', value })(node)
  }
  it.each<[string, WorkloadName, (node: Node) => void, boolean | 'unknown']>([
    ['a correct run', 'broadcast', gossip, true],
    ['timeouts', 'echo', neverReplies, 'unknown'],
    ['a stale counter', 'g-counter', countsTo(1), 'unknown'],
    ['a counter above the sum of all adds', 'g-counter', countsTo(9999), false],
    ['phantoms', 'broadcast', gossipAnd(replyWith('read', { type: 'read_ok', messages: [-1] })), false],
    ['malformed replies', 'broadcast', gossipAnd(replyWith('read', { type: 'read_ok' })), false],
    ['wrong echoes', 'echo', replyWith('echo', { type: 'echo_ok', echo: '' }), false],
    ['duplicate IDs', 'unique-ids', replyWith('generate', { type: 'generate_ok', id: 1 }), false],
  ])('judges %s', (_, workload, main, valid) => {
    expect(computeTestResults(simulateWorkload(workload, main), 1, starved).valid).toBe(valid)
  })

  it('is blamed for a slow start or restart, but not for a crash', () => {
    const endAt = (at: number): Trace => ({
      ...losesValues,
      events: [{ id: 0, at: 0, kind: 'start', node: 'n0', isRestart: true }],
      end: { kind: 'threw', at, node: 'n0', while: protocolViolation, error: '', stack: '' },
    })
    expect(computeTestResults(endAt(0), undefined, { ...starved, startupTimedOut: true }).valid).toBe(
      'unknown',
    )
    expect(computeTestResults(endAt(10_000), undefined, starved).valid).toBe('unknown')
    expect(computeTestResults(endAt(0), undefined, starved).valid).toBe(false)
  })
})

it.each([
  ['gossip every 50 ms', 50, 1, []],
  ['a few messages per round', 500, 3, []],
  [
    'a message per value in every round',
    1000,
    10,
    [{ kind: 'endless-traffic', type: 'ping', perSecond: 10 }],
  ],
  ['gossip every 20 ms', 20, 1, [{ kind: 'endless-traffic', perSecond: 50, idleMs: 10_000 }]],
])('judges the idle traffic of %s', (_, intervalMs, perRound, warnings) => {
  const chatty = gossipAnd((node) =>
    node.every(intervalMs, () => {
      for (let sent = 0; sent < perRound; sent++) node.send(node.id === 'n0' ? 'n1' : 'n0', { type: 'ping' })
    }),
  )
  expect(runWorkload('broadcast', chatty, { nodes: 2 })).toMatchObject({ valid: true, warnings })
})

it('counts a reply as idle traffic only if it answers a reply', () => {
  const findWarnings = (echoesReplies: boolean) => {
    const program = gossipAnd((node) => {
      const peer = node.id === 'n0' ? 'n1' : 'n0'
      node.every(1000, () => node.send(peer, { type: 'pong', in_reply_to: 1e6 }))
      node.filter(({ body }) => {
        if (body.type === 'pong' && echoesReplies) node.send(peer, { type: 'pong', in_reply_to: 1e6 })
        return body.type !== 'pong'
      })
    })
    return runWorkload('broadcast', program, { nodes: 2, latency: { kind: 'constant', ms: 100 } }).warnings
  }
  expect(findWarnings(false)).toEqual([])
  expect(findWarnings(true)).toMatchObject([{ kind: 'endless-traffic', type: 'pong' }])
})
