import { describe, expect, it } from 'vitest'
import { explainTestRun } from '../../../../lib/extras/maelstrom/workloads/explain.ts'
import { explainWrongCount } from '../../../../lib/extras/maelstrom/workloads/explain-counter.ts'
import { findFinalReads } from '../../../../lib/extras/maelstrom/workloads/outcome.ts'
import { buildTestPlan, finalReadsAt } from '../../../../lib/extras/maelstrom/workloads/plan.ts'
import { computeTestResults } from '../../../../lib/extras/maelstrom/workloads/results.ts'
import { toTestSettings } from '../../../../lib/extras/maelstrom/workloads/settings.ts'
import { listStoreAccesses } from '../../../../lib/extras/maelstrom/workloads/store-accesses.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { indexTrace } from '../../../../lib/simulator/trace/trace-index.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

type Options = Partial<Parameters<typeof toTestSettings>[0]>

/** `design` defines `add` and `read`. With eight nodes, some final read is usually stale. */
async function runTest(design: string, options: Options) {
  const program = `export default (node) => {
    const get = (key) => node.rpc('seq-kv', { type: 'read', key }).then(({ value }) => value, () => undefined)
    const put = (key, value) => node.rpc('seq-kv', { type: 'write', key, value })
    const update = async (key, change) => {
      const from = await get(key)
      const cas = { type: 'cas', key, from: from ?? null, to: change(from), create_if_not_exists: true }
      return node.rpc('seq-kv', cas).catch(() => update(key, change))
    }
    let total = 0
    ${design}
    node.on('add', async ({ delta, element }) => { await add(delta ?? element); return { type: 'add_ok' } })
    node.on('read', async () => ({ type: 'read_ok', value: await read() }))
  }`
  const settings = toTestSettings({
    workload: 'g-counter',
    nodeCount: 8,
    timeLimit: 2,
    rate: 50,
    latency: 5,
    ...options,
  })
  const trace = (await harness.run(program, buildTestPlan(settings)))[0] as Trace
  const results = computeTestResults(trace)
  return { trace, results, reason: explainTestRun(trace, results, false).reason?.reason }
}

async function explain(design: string, options: Options = {}) {
  const { trace, results, reason } = await runTest(design, options)
  const index = indexTrace(trace)
  const reads = findFinalReads(index.operations, finalReadsAt(trace.plan))
  const violation = explainWrongCount(
    index.operations,
    reads,
    listStoreAccesses(trace, index),
    results.workload,
  )
  const totals = violation?.actual as { stored: number | null; read: number[] }
  return { reason, acknowledged: violation?.expected as number, ...totals }
}

it.each([
  [
    'in a key per node',
    `const add = (delta) => put('count-' + node.id, (total += delta))
    const read = async () =>
      (await Promise.all(node.nodeIds.map((id) => get('count-' + id)))).reduce((sum, count = 0) => sum + count, 0)`,
  ],
  [
    'as a string',
    `const add = (delta) => update('sum', (from = '0') => String(Number(from) + delta))
    const read = async () => Number((await get('sum')) ?? 0)`,
  ],
  [
    'next to a version',
    `const add = (delta) => update('sum', ({ count = 0, version = 0 } = {}) => ({ count: count + delta, version: version + 1 }))
    const read = async () => (await get('sum'))?.count ?? 0`,
  ],
])('blames a stale read if the store has the whole count %s', async (_, design) => {
  const { reason, stored, acknowledged } = await explain(design, { seed: 3 })
  expect({ reason, stored }).toEqual({ reason: 'stale-read', stored: acknowledged })
})

it("doesn't blame a stale read if the store is short, because a partition cut off the leader", async () => {
  const leader = `const count = (delta) => void put('total', (total += delta))
    node.on('count', ({ delta }) => count(delta))
    const add = (delta) => (node.id === 'n0' ? count(delta) : node.send('n0', { type: 'count', delta }))
    const read = async () => (await get('total')) ?? 0`
  const { reason, stored, acknowledged, read } = await explain(leader, { nemesis: 'partition' })
  expect(reason).toBe('wrong-total')
  expect(stored).toBeLessThan(acknowledged)
  expect(Math.min(...read)).toBeLessThan(stored as number)
})

it("doesn't blame a stale read for a cache that is never refreshed", async () => {
  const cached = `const add = (delta) => delta > 0 && update('sum', (from = 0) => (total = from + delta))
    const read = () => total`
  const { reason, stored, acknowledged } = await explain(cached)
  expect({ reason, stored }).toEqual({ reason: 'wrong-total', stored: acknowledged })
})

describe('a lost update', () => {
  const readThenWrite = (amount: string) => `
    const add = async (delta) => put('sum', ((await get('sum')) ?? 0) + ${amount})
    const read = () => put('sync-' + node.id, node.now()).then(async () => (await get('sum')) ?? 0)`

  it.each([
    ['g-counter', '1n'],
    ['g-counter', '3n'],
    ['pn-counter', '1n'],
  ])("is the cause if it accounts for the store's error (%s, %s clients)", async (workload, concurrency) => {
    const { reason, stored, read } = await explain(readThenWrite('delta'), { workload, concurrency })
    expect({ reason, stored }).toEqual({ reason: 'lost-update', stored: read[0] })
  })

  it("isn't the cause if the program also drops part of each add", async () => {
    expect((await explain(readThenWrite('Math.min(delta, 1)'))).reason).toBe('wrong-total')
  })
})

it.each([
  ['uses no store', ''],
  ['makes only dummy writes', "await put('sync', node.now())"],
  ['saves a copy on each node', 'await put(node.id, total)'],
])(
  'gives the arithmetic, but no stored count, for a total that merges by maximum and %s',
  async (_, beforeRead) => {
    const { reason, stored, acknowledged, read } = await explain(`
    node.every(500, () => node.peers.forEach((peer) => node.send(peer, { type: 'sync', total })))
    node.on('sync', (body) => void (total = Math.max(total, body.total)))
    const add = (delta) => (total += delta)
    const read = async () => { ${beforeRead}; return total }`)
    expect({ reason, stored }).toEqual({ reason: 'wrong-total', stored: null })
    expect(Math.max(...read)).toBeLessThan(acknowledged)
  },
)

it.each([
  ['every value', 'true', 'stale-read'],
  ['only some values', 'element % 5 > 0', 'lost-value'],
])('explains a set that stores %s in seq-kv', async (_, isStored, expected) => {
  const design = `const add = (element) => ${isStored} && update('set', (from = []) => [...from, element])
    const read = async () => (await get('set')) ?? []`
  expect((await runTest(design, { workload: 'g-set' })).reason).toBe(expected)
})
