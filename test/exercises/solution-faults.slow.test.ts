// Learners copy our solutions, so these must avoid the course's mistakes, even under faults that their tasks rule out.
import { describe, expect, it } from 'vitest'
import { Run } from '../../lib/rules/checks/run.ts'
import { isolateAll } from '../../lib/rules/scenarios/partitions.ts'
import type { Fault } from '../../lib/simulator/trace/plan.ts'
import type { Cluster, ClusterOptions } from '../../lib/testing/api.ts'
import { createCluster } from '../../lib/testing/main.ts'
import { programPath } from '../cli/workbench.ts'
import { bundleOrThrow, setUpHarness } from '../runtime/sandbox/harness.ts'
import { createNodeHarness } from '../support/node-harness.ts'
import { createPlan } from '../support/run.ts'

const harness = await setUpHarness()
const start = (task: string, options: Partial<ClusterOptions> = {}, file = 'solution.ts') =>
  createCluster({ file: programPath(task, file), topology: false, ...options })

const broadcast = (message: number) => ({ type: 'broadcast', message })
const readValues = async (cluster: Cluster, node: string) => {
  const { messages, elements } = await cluster.request(node, { type: 'read' })
  return (messages ?? elements).toSorted()
}

describe('restarts', () => {
  // n5 is a leaf, and n2 is its parent.
  it.each([
    ['n2', 'n5'],
    ['n5', 'n2'],
  ])('the stars variant of 3.2 catches up when %s restarts just before %s', async (first, second) => {
    const cluster = await start('3.2', { nodes: 7 }, 'variants/stars.ts')
    await cluster.request('n1', broadcast(42))
    await cluster.advance(1000)
    await cluster.crash(second)
    await cluster.restart(first)
    await cluster.restart(second)
    await cluster.advance(2000)
    expect(await readValues(cluster, 'n5')).toEqual([42])
  })

  it.each([
    ['3.3', 'solution.ts', broadcast],
    ['3.3', 'variants/stars.ts', broadcast],
    ['5.3', 'variants/stars.ts', (element: number) => ({ type: 'add', element })],
  ])("%s's %s keeps the writes from before and after a restart", async (task, file, write) => {
    const cluster = await start(task, {}, file)
    await cluster.request('n1', write(1))
    await cluster.advance(1000)
    await cluster.restart('n1')
    await cluster.request('n1', write(2))
    await cluster.advance(5000)
    for (const node of cluster.nodes) expect(await readValues(cluster, node), node).toEqual([1, 2])
  })

  it("the stars variant of 3.3 doesn't repair a value that it announced before a restart, and no longer has", async () => {
    const node = createNodeHarness((await import(programPath('3.3', 'variants/stars.ts'))).default)
    node.receive('n2', { type: 'i_lack', ids: ['forgotten'] })
    expect(node.sent.map(({ body }) => body)).toEqual([{ type: 'repair', items: [] }])
  })
})

describe('clocks', () => {
  it.each([
    ['2.5', 'solution.ts'],
    ['3.3', 'solution.ts'],
    ['3.3', 'variants/stars.ts'],
  ])("%s's %s repairs a partition after the clock jumps back", async (task, file) => {
    const cluster = await start(task, { nodes: 2 }, file)
    await cluster.partition(['n1'])
    await cluster.request('n1', broadcast(42))
    await cluster.stepClock('n1', -60_000)
    await cluster.advance(1000)
    await cluster.heal()
    await cluster.advance(2000)
    expect(await readValues(cluster, 'n2')).toEqual([42])
  })

  it.each(['solution.ts', 'variants/rumors.ts', 'variants/full-state.js'])(
    "4.5's %s keeps an overwrite of a value from a faster clock",
    async (file) => {
      const cluster = await start('4.5', { nodes: 2, clockSkewMs: { n1: 60_000 } }, file)
      await cluster.request('n1', { type: 'bench_write', key: 'k', value: 'old' })
      await cluster.advance(1000)
      await cluster.request('n2', { type: 'bench_write', key: 'k', value: 'new' })
      await cluster.advance(1000)
      for (const node of cluster.nodes)
        expect((await cluster.request(node, { type: 'bench_read', key: 'k' })).value, node).toBe('new')
    },
  )
})

// `cluster.request` uses a new client every time, so these are plans.
describe("the stars variant of 4.4 keeps a client's third write", () => {
  const partition = isolateAll(['n1', 'n2'], 0, 1100)
  const restart: Fault = { kind: 'crash', node: 'n1', at: 990, restartAt: 995 }

  it.each([
    {
      when: 'it moves to a node that missed its writes',
      node: 'n2',
      context: { c1: 2 },
      faults: [partition],
    },
    { when: 'it moves, and writes blindly', node: 'n2', context: {}, faults: [] },
    { when: 'its node has just restarted', node: 'n1', context: { c1: 2 }, faults: [restart] },
  ])('when $when', async ({ node, context, faults }) => {
    const write = (at: number, node: string, value: string, context = {}) => ({
      at,
      client: 'c1',
      node,
      body: { type: 'vv_write', key: 'k', value, context },
    })
    const read = (node: string) => ({ at: 2000, client: 'c2', node, body: { type: 'vv_read', key: 'k' } })
    const {
      observe: _,
      replicas: __,
      ...plan
    } = createPlan({
      operations: [
        write(100, 'n1', 'a'),
        write(200, 'n1', 'b'),
        write(1000, node, 'c', context),
        read('n1'),
        read('n2'),
      ],
      faults,
      until: 2100,
    })
    const runs: Run[] = []
    const bundle = await bundleOrThrow(programPath('4.4', 'variants/stars.ts'))
    await harness.sandbox.run(bundle, [plan], (trace) => void runs.push(new Run(trace)))
    const expected = [{ value: 'c', vc: { c1: 3 } }]
    expect(runs[0]?.requests('vv_read').map(({ reply }) => reply?.body.values)).toEqual([expected, expected])
  })
})

it("4.4's solution counts on from the context of a client that wrote elsewhere", async () => {
  const node = createNodeHarness((await import(programPath('4.4', 'solution.ts'))).default)
  node.receive('c1', { type: 'vv_write', msg_id: 1, key: 'k', value: 'c', context: { c1: 2 } })
  expect(node.sent.at(-1)?.body).toMatchObject({ vc: { c1: 3 } })
})

it("4.4's solution replies to a read of an unknown key with error 20", async () => {
  const cluster = await start('4.4')
  await expect(cluster.request('n1', { type: 'vv_read', key: 'k' })).rejects.toMatchObject({ code: 20 })
})

it("1.4's solution applies a shorter delay while a batch is waiting", async () => {
  const cluster = await createCluster({ file: programPath('1.4', 'solution.ts'), nodes: 2 })
  await cluster.request('n1', { type: 'configure', max_batch: 10, max_delay_ms: 5000 })
  await cluster.request('n1', broadcast(1))
  await cluster.request('n1', { type: 'configure', max_batch: 10, max_delay_ms: 50 })
  await cluster.request('n1', broadcast(2))
  await cluster.advance(200)
  expect(await readValues(cluster, 'n2')).toContain(2)
})
