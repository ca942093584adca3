import { describe, expect, it } from 'vitest'
import { MaelstromServices } from '../../../../lib/simulator/cluster/services.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { gossip, runWorkload } from './run-workload.ts'

describe('the broadcast workload', () => {
  it('is valid if the nodes converge despite partitions and pauses', () => {
    const { valid, workload, net, ops } = runWorkload('broadcast', gossip, {
      nemesis: ['partition', 'pause', 'one-way'],
    })
    expect(valid).toBe(true)
    expect(workload).toMatchObject({ lostCount: 0, duplicates: [], phantoms: [] })
    expect(workload.stableCount).toBe(workload.attemptCount)
    expect(workload.staleCount).toBeGreaterThan(0)
    expect(ops.ok).toBe(ops.invoked)
    expect(net.all.sendCount).toBe(net.clients.sendCount + net.servers.sendCount)
  })

  it('is determined by the seed', () => {
    expect(runWorkload('broadcast', gossip)).toEqual(runWorkload('broadcast', gossip))
    expect(runWorkload('broadcast', gossip, { seed: 4 })).not.toEqual(runWorkload('broadcast', gossip))
  })

  it.each([
    ['loses values', (node: Node) => node.on('gossip', () => {}), 'lost'],
    [
      'invents values',
      (node: Node) => node.on('read', () => ({ type: 'read_ok', messages: [-1] })),
      'phantoms',
    ],
    [
      'returns duplicates',
      (node: Node) =>
        node.on('read', () => ({ type: 'read_ok', messages: [...Array(20).keys(), ...Array(20).keys()] })),
      'duplicates',
    ],
  ])('is invalid if a node %s', (_, injectBug, field) => {
    const { valid, workload } = runWorkload('broadcast', (node) => {
      gossip(node)
      injectBug(node)
    })
    expect(valid).toBe(false)
    expect(workload[field]).not.toEqual([])
  })
})

it('requires a counter to equal the sum of all adds', () => {
  const counter = (node: Node) => {
    let sum = 0
    node.on('add', ({ delta }) => {
      sum += delta as number
      return { type: 'add_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', value: sum }))
  }
  expect(runWorkload('pn-counter', counter, { nodes: 1 })).toMatchObject({
    valid: true,
    workload: { errors: [] },
  })
  // Five nodes that never replicate.
  expect(runWorkload('g-counter', counter).valid).toBe(false)
})

it('stops clients at the time limit, so that a slow program still gets final reads', () => {
  const slow = (node: Node) => {
    node.on('add', async () => {
      await new Promise<void>((resolve) => node.after(2000, resolve))
      return { type: 'add_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', value: 0 }))
  }
  expect(runWorkload('g-counter', slow, { rate: 100 }).workload.finalReads).toHaveLength(5)
})

it('provides key-value and timestamp services', () => {
  const services = new MaelstromServices({ seed: 1, services: true })
  const callSeqKv = (type: string, fields: object = {}) =>
    services.handleRequest({ src: 'n0', dest: 'seq-kv', body: { type, msg_id: 7, key: 'sum', ...fields } })
  expect(callSeqKv('cas', { from: 0, to: 1 })).toMatchObject({ type: 'error', code: 20, in_reply_to: 7 })
  expect(callSeqKv('cas', { from: 0, to: 1, create_if_not_exists: true })).toEqual({
    type: 'cas_ok',
    in_reply_to: 7,
  })
  expect(callSeqKv('cas', { from: 0, to: 2 })).toMatchObject({ type: 'error', code: 22 })
  expect(callSeqKv('read')).toEqual({ type: 'read_ok', value: 1, in_reply_to: 7 })
  expect(
    services.handleRequest({ src: 'n0', dest: 'lin-kv', body: { type: 'read', key: 'sum' } }),
  ).toMatchObject({
    code: 20,
  })
  expect(
    [1, 2].map(() => services.handleRequest({ src: 'n0', dest: 'lin-tso', body: { type: 'ts' } }).ts),
  ).toEqual([0, 1])
})

it('requires unique IDs and matching echoes', () => {
  let last = 0
  const generate = (id: (node: Node) => string) =>
    runWorkload('unique-ids', (node) => node.on('generate', () => ({ type: 'generate_ok', id: id(node) })))
  expect(generate((node) => `${node.id} ${++last}`).valid).toBe(true)
  expect(generate((node) => node.id).workload.duplicatedCount).toBe(5)
  const echo = (suffix: string) => (node: Node) =>
    node.on('echo', ({ echo: text }) => ({ type: 'echo_ok', echo: `${text}${suffix}` }))
  expect(runWorkload('echo', echo('')).valid).toBe(true)
  expect(runWorkload('echo', echo('!')).valid).toBe(false)
})

it('checks every final read even if they are staggered, as in real time', () => {
  const stagger = (plan: Plan) => ({
    ...plan,
    operations: plan.operations.map((operation) => ({
      ...operation,
      at: operation.at + Number(operation.node.slice(1)),
    })),
  })
  const ignoresGossipOnN2 = (node: Node) => {
    gossip(node)
    if (node.id === 'n2') node.on('gossip', () => {})
  }
  expect(runWorkload('broadcast', ignoresGossipOnN2, {}, stagger).valid).toBe(false)
})
