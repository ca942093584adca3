import { describe, expect, it } from 'vitest'
import { buildTestPlan } from '../../../lib/grading/workloads/plan.ts'
import { computeTestResults, type TestResults } from '../../../lib/grading/workloads/results.ts'
import type { TestSettings, WorkloadName } from '../../../lib/grading/workloads/settings.ts'
import { MaelstromServices } from '../../../lib/simulator/cluster/services.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { runPlan } from '../../support/run.ts'

function tested(
  workload: WorkloadName,
  main: (node: Node) => void,
  changes: Partial<TestSettings> = {},
  replan = (plan: Plan) => plan,
): TestResults {
  const settings: TestSettings = {
    ...{
      workload,
      nodes: 5,
      clients: 5,
      timeLimitMs: 5000,
      rate: 20,
      topology: 'tree3',
      seed: 3,
      loss: 0,
      duplicate: 0,
    },
    ...{ latency: { kind: 'exponential', mean: 20 }, nemesis: [], nemesisIntervalMs: 1000 },
    ...changes,
  }
  return computeTestResults(runPlan(main, replan(buildTestPlan(settings))).trace)
}

/** Tells its neighbours what it learns, again and again until they have it. */
function gossip(node: Node): void {
  const seen = new Set<unknown>()
  let near: string[] = []
  node.on('topology', ({ topology }) => {
    near = (topology as { [id: string]: string[] })[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] as number[] }))
  node.on('gossip', ({ messages }) => {
    for (const message of messages as number[]) seen.add(message)
  })
  node.every(200, () => {
    for (const peer of near) node.send(peer, { type: 'gossip', messages: [...seen] as number[] })
  })
}

describe('a test of broadcast', () => {
  it('is valid when all values are everywhere at last, though nodes are cut off and paused', () => {
    const { valid, workload, net, ops } = tested('broadcast', gossip, {
      nemesis: ['partition', 'pause', 'one-way'],
    })
    expect(valid).toBe(true)
    expect(workload).toMatchObject({ lostCount: 0, duplicates: [], phantoms: [] })
    expect(workload.stableCount).toBe(workload.attemptCount)
    expect(workload.staleCount).toBeGreaterThan(0)
    expect(ops.ok).toBe(ops.invoked)
    expect(net.all.sendCount).toBe(net.clients.sendCount + net.servers.sendCount)
  })

  it('is the same again with the same seed, and another with another', () => {
    expect(tested('broadcast', gossip)).toEqual(tested('broadcast', gossip))
    expect(tested('broadcast', gossip, { seed: 4 })).not.toEqual(tested('broadcast', gossip))
  })

  it.each([
    ['loses values', (node: Node) => node.on('gossip', () => {}), 'lost'],
    [
      'makes values up',
      (node: Node) => node.on('read', () => ({ type: 'read_ok', messages: [-1] })),
      'phantoms',
    ],
    [
      'shows a value twice',
      (node: Node) =>
        node.on('read', () => ({ type: 'read_ok', messages: [...Array(20).keys(), ...Array(20).keys()] })),
      'duplicates',
    ],
  ])('is not when a node %s', (_what, differ, field) => {
    const { valid, workload } = tested('broadcast', (node) => {
      gossip(node)
      differ(node)
    })
    expect(valid).toBe(false)
    expect(workload[field]).not.toEqual([])
  })
})

it('a counter must come to the sum of all that was added', () => {
  const counter = (node: Node) => {
    let sum = 0
    node.on('add', ({ delta }) => {
      sum += delta as number
      return { type: 'add_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', value: sum }))
  }
  expect(tested('pn-counter', counter, { nodes: 1 })).toMatchObject({ valid: true, workload: { errors: [] } })
  // Five that tell each other nothing.
  expect(tested('g-counter', counter).valid).toBe(false)
})

it('clients stop at the time limit, so a slow program still gets its last reads', () => {
  const slow = (node: Node) => {
    node.on('add', async () => {
      await new Promise<void>((resolve) => node.after(2000, resolve))
      return { type: 'add_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', value: 0 }))
  }
  expect(tested('g-counter', slow, { rate: 100 }).workload.finalReads).toHaveLength(5)
})

it('nodes may keep what they know in a service', () => {
  const services = new MaelstromServices({ seed: 1, services: true })
  const ask = (type: string, more: object = {}) =>
    services.handleRequest({ src: 'n0', dest: 'seq-kv', body: { type, msg_id: 7, key: 'sum', ...more } })
  expect(ask('cas', { from: 0, to: 1 })).toMatchObject({ type: 'error', code: 20, in_reply_to: 7 })
  expect(ask('cas', { from: 0, to: 1, create_if_not_exists: true })).toEqual({
    type: 'cas_ok',
    in_reply_to: 7,
  })
  expect(ask('cas', { from: 0, to: 2 })).toMatchObject({ type: 'error', code: 22 })
  expect(ask('read')).toEqual({ type: 'read_ok', value: 1, in_reply_to: 7 })
  expect(
    services.handleRequest({ src: 'n0', dest: 'lin-kv', body: { type: 'read', key: 'sum' } }),
  ).toMatchObject({
    code: 20,
  })
  expect(
    [1, 2].map(() => services.handleRequest({ src: 'n0', dest: 'lin-tso', body: { type: 'ts' } }).ts),
  ).toEqual([0, 1])
})

it('ids must be unique, and echoes equal', () => {
  let last = 0
  const ids = (id: (node: Node) => number | string) => (node: Node) =>
    node.on('generate', () => ({ type: 'generate_ok', id: id(node) }))
  expect(
    tested(
      'unique-ids',
      ids((node) => `${node.id} ${++last}`),
    ),
  ).toMatchObject({ valid: true })
  expect(
    tested(
      'unique-ids',
      ids((node) => node.id),
    ).workload.duplicatedCount,
  ).toBe(5)
  const echo = (more: string) => (node: Node) =>
    node.on('echo', ({ echo: text }) => ({ type: 'echo_ok', echo: `${text}${more}` }))
  expect(tested('echo', echo('')).valid).toBe(true)
  expect(tested('echo', echo('!')).valid).toBe(false)
})

it('every last read counts, though in real time they come one after the other', () => {
  const staggered = (plan: Plan) => ({
    ...plan,
    operations: plan.operations.map((one) => ({ ...one, at: one.at + Number(one.node.slice(1)) })),
  })
  const deaf = (node: Node) => {
    gossip(node)
    if (node.id === 'n2') node.on('gossip', () => {})
  }
  expect(tested('broadcast', deaf, {}, staggered).valid).toBe(false)
})
