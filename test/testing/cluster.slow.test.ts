import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Cluster, ClusterOptions } from '../../lib/testing/api.ts'
import { createCluster, grade } from '../../lib/testing/main.ts'
import { createTempDir, programPath } from '../cli/workbench.ts'

const folder = createTempDir({
  'node.ts': `export default function (node) {
  let heard = []
  node.on('tell', ({ dest }) => (node.send(dest, { type: 'hello' }), { type: 'tell_ok' }))
  node.on('hello', (_, { src }) => void heard.push(src))
  node.on('read', () => ({ type: 'read_ok', heard, clock: node.now() - Date.UTC(2026, 0) }))
  node.on('slow', ({ ms }, message) => void node.after(ms, () => node.reply(message, { type: 'slow_ok' })))
  node.on('fuse', ({ ms }) => void node.after(ms, () => { node.log('last words'); throw new Error('boom') }))
  node.on('spin', () => { for (;;) {} })
}`,
  'ticker.ts': `export default (node) => { node.log('started'); node.every(1000, () => node.log('tick')) }`,
  'broken.ts': 'export default function ( {',
})
const start = (options: Partial<ClusterOptions> = {}) =>
  createCluster({ file: join(folder, 'node.ts'), ...options })

/** Sends a message between two nodes, and returns whether it arrived. */
async function reaches(cluster: Cluster, src: string, dest: string): Promise<boolean> {
  const before = await cluster.request(dest, { type: 'read' })
  await cluster.request(src, { type: 'tell', dest })
  await cluster.advance(50)
  return (await cluster.request(dest, { type: 'read' })).heard.length > before.heard.length
}

describe('faults', () => {
  it('a one-way partition blocks one direction until it heals', async () => {
    const cluster = await start()
    await cluster.partitionOneWay(['n1'])
    expect([await reaches(cluster, 'n1', 'n3'), await reaches(cluster, 'n3', 'n1')]).toEqual([false, true])
    await cluster.heal()
    expect(await reaches(cluster, 'n1', 'n3')).toBe(true)
  })

  it('healing one partition by name leaves the others', async () => {
    const cluster = await start()
    await cluster.partition(['n1'], ['n2'], { name: 'first' })
    await cluster.partition(['n1'], ['n3'])
    await cluster.heal('first')
    expect([await reaches(cluster, 'n1', 'n2'), await reaches(cluster, 'n1', 'n3')]).toEqual([true, false])
  })

  it.each([
    ['dropMessage', []],
    ['duplicateMessage', ['n1', 'n1']],
  ] as const)('%s acts on a message that setLatency keeps in flight', async (action, heard) => {
    const cluster = await start()
    await cluster.setLatency(1000)
    await cluster.request('n1', { type: 'tell', dest: 'n2' })
    await cluster.advance(500)
    await cluster[action]('n1>n2#1')
    await cluster.advance(3000)
    expect(await cluster.request('n2', { type: 'read' })).toMatchObject({ heard })
  })

  it('loss lasts until the next setLoss', async () => {
    const cluster = await start()
    await cluster.setLoss(1)
    expect(await reaches(cluster, 'n1', 'n2')).toBe(false)
    await cluster.setLoss(0)
    expect(await reaches(cluster, 'n1', 'n2')).toBe(true)
  })

  it.each([
    ['resume', ['n1']],
    ['restart', []],
  ] as const)('after a pause and %s, a node has heard from %j', async (action, heard) => {
    const cluster = await start()
    await cluster.pause('n2')
    await cluster.request('n1', { type: 'tell', dest: 'n2' })
    await expect(cluster.request('n2', { type: 'read' })).rejects.toMatchObject({ code: 0 })
    await cluster[action]('n2')
    expect(await cluster.request('n2', { type: 'read' })).toMatchObject({ heard })
  })

  it('clock steps add to the initial skew', async () => {
    const cluster = await start({ clockSkewMs: { n2: 500 } })
    await cluster.stepClock('n2', -200)
    const { now } = cluster
    expect(await cluster.request('n2', { type: 'read' })).toMatchObject({ clock: now + 300 })
  })

  it('later calls never change earlier events', async () => {
    const node = fc.constantFrom('n1', 'n2', 'n3')
    const calls: ((cluster: Cluster, node: string, n: number) => Promise<unknown>)[] = [
      (cluster, node, message) => cluster.request(node, { type: 'broadcast', message }, { timeoutMs: 50 }),
      (cluster, node, message) => cluster.send(node, { type: 'broadcast', message }),
      (cluster, _, n) => cluster.advance(n / 3),
      (cluster, _, n) => cluster.setLoss(n / 4000),
      (cluster, node) => cluster.partition([node]),
      (cluster) => cluster.heal(),
      ...(['crash', 'restart', 'pause', 'resume'] as const).map(
        (action) => (cluster: Cluster, node: string) => cluster[action](node),
      ),
    ]
    const cluster = await createCluster({
      file: programPath('1.5', 'variants/batched-acks.ts'),
      latencyMs: { min: 0, max: 30 },
      duplicate: 0.2,
    })
    const steps = await fc.sample(fc.tuple(fc.constantFrom(...calls), node, fc.nat(2000)), { numRuns: 80 })
    for (const [call, node, n] of steps) {
      const before = cluster.trace
      await call(cluster, node, n).catch(({ code }) => expect([0, 'wrong-node-state']).toContain(code))
      expect(cluster.trace.slice(0, before.length)).toEqual(before)
    }
    expect(cluster.trace.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['heal', 'resume', 'crash', 'drop']),
    )
  })
})

describe('request', () => {
  it('advances only to the reply, and ignores a failure after it', async () => {
    const cluster = await start()
    await cluster.send('n1', { type: 'fuse', ms: 1000 })
    const { now } = cluster
    expect(await cluster.request('n1', { type: 'slow', ms: 300 })).toEqual({ type: 'slow_ok' })
    expect(cluster.now).toBe(now + 301)
  })

  it('rejects with the code of an error reply', async () => {
    await expect((await start()).request('n1', { type: 'unknown' })).rejects.toMatchObject({ code: 10 })
  })

  it('runs concurrent calls in order', async () => {
    const cluster = await start()
    const replies = await Promise.all(cluster.nodes.map((node) => cluster.request(node, { type: 'read' })))
    expect(replies.map(({ clock }) => clock)).toEqual([1, 2, 3])
  })
})

describe('rejects', () => {
  it("a program that doesn't build", async () => {
    await expect(start({ file: join(folder, 'broken.ts') })).rejects.toThrow(/^broken\.ts:1:/)
  })

  it('a program that throws, and keeps its trace', async () => {
    const cluster = await start()
    await cluster.send('n2', { type: 'fuse', ms: 100 })
    await expect(cluster.advance(200)).rejects.toThrow(/^node\.ts:7:.*boom.*n2/)
    expect(cluster.trace.at(-1)).toMatchObject({ kind: 'log', node: 'n2' })
  })

  it('a program that loops', async () => {
    await expect((await start()).send('n1', { type: 'spin' })).rejects.toMatchObject({ code: 'stuck' })
  })

  it.each<[string, Partial<ClusterOptions>]>([
    ['no-file', { file: 'missing.ts' }],
    ['out-of-range', { nodes: 2.5 }],
    ['unknown-node', { topology: { n1: ['n4'] } }],
  ])('options with %s', async (code, options) => {
    await expect(start(options)).rejects.toMatchObject({ code })
  })

  it.each([
    { node: 5 },
    { task: '1.1', latency: 5 },
    { task: null },
    { plan: null },
    { file: { href: 'https://example.com/node.ts' } },
    { topology: null },
    { topology: { n1: 5 } },
    { latencyMs: null },
    { latencyMs: { mean: 5, max: 9 } },
    { clockSkewMs: null },
    { seed: Symbol() },
  ])('the malformed options %o', async (options) => {
    await expect(start(options as never)).rejects.toMatchObject({ code: 'invalid-argument' })
  })

  it('malformed arguments, without changing the cluster', async () => {
    const cluster = await start()
    const calls = [
      () => createCluster(undefined as never),
      () => grade(null as never),
      () => grade({ task: '0.1', file: 'node.ts', seeds: 2 } as never),
      () => cluster.advance(1, null as never),
      () => cluster.request('n1', { type: 'read' }, { timeout: 5 } as never),
      () => cluster.partition(undefined as never),
      () => cluster.partitionOneWay(['n1'], ['n2'], null as never),
      () => cluster.heal(['n1'] as never),
      () => cluster.setLatency(null as never),
      () => cluster.dropMessage('n1->n2'),
      () => cluster.crash(Symbol() as never),
    ]
    for (const call of calls)
      await expect(call(), String(call)).rejects.toMatchObject({ code: 'invalid-argument' })
    expect(cluster.now).toBe(1)
  })

  it.each<[string, (cluster: Cluster) => Promise<unknown>]>([
    ['unknown-node', (cluster) => cluster.crash('n4')],
    ['wrong-node-state', (cluster) => cluster.resume('n1')],
    ['invalid-partition', (cluster) => cluster.partition(['n1'], ['n1', 'n2'])],
    ['out-of-range', (cluster) => cluster.advance(-1)],
    ['invalid-request', (cluster) => cluster.send('n1', { type: 'read', values: new Set() })],
  ])('a call with %s, without changing the cluster', async (code, call) => {
    const cluster = await start()
    await expect(call(cluster)).rejects.toMatchObject({ code })
    expect(cluster.now).toBe(1)
  })
})

describe.each([{}, { task: '0.1', nodes: 3 }])('startup with the options %j', (options) => {
  async function listLogTimes(text: string, spread: Partial<ClusterOptions> = {}) {
    const cluster = await start({ file: join(folder, 'ticker.ts'), ...options, ...spread })
    await cluster.advance(1000)
    return cluster.trace.flatMap((event) => (event.kind === 'log' && event.text === text ? event.at : []))
  }

  it('is at time 0 in the trace', async () => {
    expect(await listLogTimes('started')).toEqual([0, 0, 0])
  })

  it('leaves the timers out of phase, unless startSpreadMs is 0', async () => {
    expect(new Set(await listLogTimes('tick')).size).toBe(3)
    expect(await listLogTimes('tick', { startSpreadMs: 0 })).toEqual([1000, 1000, 1000])
  })

  it.each([-1, 0.5, 60_001])('rejects a spread of %d ms', async (startSpreadMs) => {
    await expect(start({ ...options, startSpreadMs })).rejects.toMatchObject({ code: 'out-of-range' })
  })
})

describe('a cluster for a task', () => {
  const file = programPath('1.5', 'variants/batched-acks.ts')

  it("lists the live nodes' states, and lets options override the task's setup", async () => {
    const cluster = await createCluster({ file, task: '1.5', nodes: 4, topology: 'mesh', latencyMs: 1 })
    await cluster.partition(['n2'])
    await cluster.crash('n3')
    await cluster.send('n1', { type: 'broadcast', message: 7 })
    await cluster.advance(5)
    expect(cluster.replicas).toEqual({ n1: [7], n2: [], n4: [7] })
  })

  it('has the latency that the task is graded on', async () => {
    const cluster = await createCluster({ file: programPath('2.4', 'solution.ts'), task: '2.4' })
    await cluster.advance(2000)
    const { trace, nodes } = cluster
    const delays = trace.flatMap((event) => {
      if (event.kind !== 'deliver' || !nodes.includes(event.src) || !nodes.includes(event.dest)) return []
      const sent = trace.find((other) => other.kind === 'send' && other.message === event.message)
      return sent?.at ? event.at - sent.at : []
    })
    expect(new Set(delays).size).toBeGreaterThan(5)
    expect(delays.filter((ms) => ms < 5 || ms > 20)).toEqual([])
  })

  it('sends steady traffic', async () => {
    const cluster = await createCluster({ file, task: '1.5' })
    await cluster.advance(2000, { requestsPerSecond: 10 })
    const requests = cluster.trace.filter((event) => event.kind === 'send' && event.body.type === 'broadcast')
    expect(requests).toHaveLength(20)
  })

  it.each<[string, Partial<ClusterOptions>, (cluster: Cluster) => unknown]>([
    ['no-task', {}, (cluster) => cluster.replicas],
    ['no-task', {}, (cluster) => cluster.advance(100, { requestsPerSecond: 10 })],
    ['no-task', { task: '5.4', file: programPath('5.4', 'solution.ts') }, (cluster) => cluster.replicas],
    ['unreadable-state', { task: '4.3' }, (cluster) => cluster.replicas],
    ['conflicting-options', { plan: 'a.plan.json', seed: 2 }, () => {}],
  ])('rejects misuse with %s', async (code, options, use) => {
    await expect(createCluster({ file, ...options }).then(use)).rejects.toMatchObject({ code })
  })
})

it('membership lists are equal even if each omits its own node', async () => {
  const folder = createTempDir({
    'node.ts': `export default function (node) {
  const list = () => node.peers.map((peer) => ({ node: peer, state: 'alive', incarnation: 0 }))
  node.on('members', () => ({ type: 'members_ok', members: list() }))
}`,
  })
  const { replicas } = await createCluster({ file: join(folder, 'node.ts'), task: '5.1', nodes: 2 })
  expect(replicas.n1).toHaveLength(2)
  expect(replicas.n2).toEqual(replicas.n1)
})

describe('grade', () => {
  it('passes a solution', async () => {
    expect(await grade({ task: '0.1', file: programPath('0.1', 'solution.ts') })).toMatchObject({
      passed: true,
    })
  })

  it('diagnoses a program without retries', async () => {
    const result = await grade({ task: '1.5', file: programPath('1.5', 'mistakes/fire-and-forget.ts') })
    expect(result).toMatchObject({
      passed: false,
      verdict: 'violated',
      mistakes: [{ slug: 'fire-and-forget' }],
    })
    expect(result.report).toContain(result.mistakes[0]?.title)
  })
})
