import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { ClusterOptions } from '../../lib/testing/api.ts'
import { createCluster } from '../../lib/testing/main.ts'
import { createTempDir, programPath } from '../cli/workbench.ts'

/** Each is the source of a function. It runs once on a node's own lazy copy, and once on a plain copy. */
const arrayUses = [
  '(a) => [a.length, a[0], a[999], a[1001], a[-1], a["01"], a[1.5], a[""], 5 in a, 5000 in a, a.at(-1)]',
  '(a) => [Array.isArray(a), a instanceof Array, Object.prototype.toString.call(a), String(a)]',
  '(a) => [[...a], JSON.stringify(a), [].concat(a), [a].flat(), a.filter((id) => id < "n2"), a.indexOf("n7")]',
  '(a) => [Object.keys(a), Object.getOwnPropertyDescriptor(a, 3)]',
  '(a) => Object.hasOwn(a, 3)',
  '(a) => { const keys = []; for (const key in a) keys.push(key); return keys }',
  '(a) => structuredClone(a)',
  '(a) => [a.sort() === a, a]',
  '(a) => [a.splice(2, 3, "x"), a.pop(), a.push("y"), a]',
  '(a) => { a.length = 2; return [a, a[5]] }',
  '(a) => [delete a[1], 1 in a, a.length]',
  '(a) => [Object.isFrozen(Object.freeze(a)), a]',
  '(a) => { console.log(a) }',
]
const topologyUses = [
  '(t) => [t.n5, t.n5 === t.n5, t.nobody, "n5" in t, "nobody" in t, t.constructor === Object]',
  '(t) => { t.n9.push("x"); return JSON.stringify(t) }',
  '(t) => { delete t.n1; t.extra = []; return Object.entries(t) }',
  '(t) => { console.log(t) }',
]

const folder = createTempDir({
  'node.ts': `export default function (node) {
  const uses = [${[...arrayUses, ...topologyUses].join(',\n')}]
  let topology
  node.on('topology', (body) => { topology = body.topology; return { type: 'topology_ok' } })
  node.on('use', ({ index, name, plain }) => {
    const own = name === 'topology' ? topology : node[name]
    return { type: 'use_ok', result: JSON.stringify([uses[index](plain ?? own)]) }
  })
  node.on('read', () => ({ type: 'read_ok', peers: node.peers, nodeIds: node.nodeIds, neighbors: topology?.n1 }))
  node.on('modify', () => {
    node.peers.reverse()
    node.nodeIds[0] = 'x'
    topology.n1.length = 0
    return { type: 'modify_ok' }
  })
  node.on('escape', () => {
    const handlers = []
    Object.prototype.getPrototypeOf = function () { handlers.push(this); return null }
    const objects = [topology, topology.n1, topology.__proto__, node.peers, node.nodeIds, node.peers.slice]
    const isOwn = objects.map((object) => object === Object.prototype || object instanceof Object)
    delete Object.prototype.getPrototypeOf
    return { type: 'escape_ok', isOwn: isOwn.every(Boolean), handlers: handlers.length }
  })
  node.on('tell', ({ dest }) => node.send(dest, { type: 'hello' }))
  node.on('hello', () => {})
  node.on('global', () => { globalThis.shared = 1 })
  node.on('reject', () => { Promise.reject(new Error('boom')) })
  node.on('spin', () => { for (;;) {} })
  node.on('hoard', () => { for (const all = []; ; ) all.push(new Array(100_000).fill(0)) })
  node.on('tick', () => { node.every(1, () => {}) })
  node.on('log', ({ count }) => { for (let line = 0; line < count; line++) node.log(line) })
}`,
  'stdio.cjs': `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  for (let count = 0; count < (body.count ?? 0); count++) console.error(count)
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id } }))
})`,
})
const start = (options: Partial<ClusterOptions>) =>
  createCluster({ file: join(folder, 'node.ts'), topology: 'ring', ...options })

/** The smallest cluster whose `peers` and `nodeIds` are lazy. */
const lazySize = 1001

describe("a node's copy", () => {
  it.each(['peers', 'nodeIds', 'topology'])('of %s behaves like a plain one', async (name) => {
    const cluster = await start({ nodes: lazySize })
    const [first] = cluster.trace.filter((event) => event.kind === 'send')
    const [uses, offset] = name === 'topology' ? [topologyUses, arrayUses.length] : [arrayUses, 0]
    for (const [position, use] of uses.entries()) {
      // Each use gets a node whose copy is still untouched.
      const node = `n${position + 1}`
      const plain =
        name === 'topology'
          ? first?.body.topology
          : cluster.nodes.filter((id) => name === 'nodeIds' || id !== node)
      const request = { type: 'use', index: offset + position, name }
      expect(await cluster.request(node, request), use).toEqual(
        await cluster.request(node, { ...request, plain }),
      )
    }
    const logs = cluster.trace.filter((event) => event.kind === 'log').map(({ text }) => text)
    expect(logs).toEqual([expect.stringContaining('n2'), logs[0]])
  })

  it.each([201, lazySize])('is private on %i nodes, and is new after a restart', async (nodes) => {
    const cluster = await start({ nodes })
    await cluster.request('n1', { type: 'modify' })
    expect(await cluster.request('n1', { type: 'read' })).toMatchObject({ neighbors: [] })
    await cluster.restart('n1')
    for (const node of ['n1', 'n2', `n${nodes}`])
      expect(await cluster.request(node, { type: 'read' })).toEqual({
        type: 'read_ok',
        peers: cluster.nodes.filter((id) => id !== node),
        nodeIds: cluster.nodes,
        neighbors: ['n2', `n${nodes}`],
      })
  })

  it.each([201, lazySize])('leads to no host object or proxy handler on %i nodes', async (nodes) => {
    const cluster = await start({ nodes })
    expect(await cluster.request('n1', { type: 'escape' })).toMatchObject({ isOwn: true, handlers: 0 })
  })
})

describe('a large cluster', () => {
  it('partitions 10,000 nodes in half, and heals them', async () => {
    const cluster = await start({ nodes: 10_000, topology: false })
    await cluster.partition(cluster.nodes.slice(0, 5000))
    await cluster.send('n1', { type: 'tell', dest: 'n10000' })
    await cluster.heal()
    await cluster.send('n1', { type: 'tell', dest: 'n10000' })
    await cluster.advance(50)
    const outcomes = cluster.trace.filter((event) => 'dest' in event && event.dest === 'n10000')
    expect(outcomes.map(({ kind }) => kind)).toEqual(['send', 'drop', 'send', 'deliver'])
  })

  it("converges with a task's topology and observer", async () => {
    const cluster = await createCluster({
      file: programPath('1.5', 'variants/batched-acks.ts'),
      task: '1.5',
      nodes: 300,
    })
    await cluster.send('n1', { type: 'broadcast', message: 7 })
    await cluster.advance(30_000)
    expect(Object.values(cluster.replicas)).toEqual(Array(300).fill([7]))
  })

  it('has the same trace whether its calls continue a simulation or rerun it', async () => {
    async function run() {
      const cluster = await start({ nodes: 201, latencyMs: { min: 1, max: 30 } })
      await cluster.send('n1', { type: 'tell', dest: 'n2' })
      await cluster.restart('n2')
      await cluster.advance(50)
      return cluster.trace
    }
    const alone = await run()
    expect(await Promise.all([run(), run()])).toEqual([alone, alone])
  })

  it.each([
    ['global', 'cluster-too-large', /globalThis.*200/],
    ['reject', 'threw', /^node\.ts:\d+.*boom\. It was thrown in an unawaited/],
    ['spin', 'stuck', /^node\.ts:\d+.* on n7 /],
    ['hoard', 'out-of-memory', /^The cluster of 1,000 nodes/],
    ['tick', 'budget-exceeded', /^The cluster of 1,000 nodes.*1,000,000/],
  ])('rejects a "%s" with %s', async (type, code, message) => {
    const cluster = await start({ nodes: 1000, topology: false })
    await expect(cluster.send('n7', { type }).then(() => cluster.advance(2_000_000))).rejects.toMatchObject({
      code,
      message: expect.stringMatching(message),
    })
  })

  it.each<[string, Partial<ClusterOptions>]>([
    ['out-of-range', { nodes: 10_001 }],
    ['cluster-too-large', { nodes: 1001, topology: 'mesh' }],
    ['cluster-too-large', { nodes: 201, file: join(folder, 'stdio.cjs') }],
  ])('fails to start with %s', async (code, options) => {
    await expect(start(options)).rejects.toMatchObject({ code })
  })

  it("rejects a task's mesh, unless the options replace it", async () => {
    const options = { file: join(folder, 'node.ts'), task: '1.3', nodes: 1001 }
    await expect(createCluster(options)).rejects.toMatchObject({ code: 'cluster-too-large' })
    expect((await createCluster({ ...options, topology: false })).nodes).toHaveLength(1001)
  })
})

describe('dropped log lines', () => {
  afterEach(() => vi.restoreAllMocks())

  it.each([
    ['node.ts', 1000],
    ['stdio.cjs', 334],
  ])('cause one warning for %s', async (file, limit) => {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    const cluster = await start({ file: join(folder, file) })
    const countLogs = () => cluster.trace.filter(({ kind }) => kind === 'log').length
    await cluster.send('n1', { type: 'log', count: limit - 1 })
    expect([countLogs(), emitWarning.mock.calls.length]).toEqual([limit - 1, 0])
    for (let call = 0; call < 2; call++) {
      await cluster.send('n1', { type: 'log', count: 5 })
      expect([countLogs(), emitWarning.mock.calls.length]).toEqual([limit, 1])
    }
  })
})
