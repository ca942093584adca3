// Properties of the shipped programs that no grader requires, but that a learner who copies one relies on.
import path from 'node:path'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { contract as storeContract } from '../../exercises/5-beyond-the-track/6-bounded-packets/grader/scenarios.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { isolateAll, isolateNode, partition } from '../../lib/rules/scenarios/partitions.ts'
import { fullMeshTopology, nodeIds } from '../../lib/rules/scenarios/topologies.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { Fault, Plan } from '../../lib/simulator/trace/plan.ts'
import { bundleOrThrow, setUpHarness } from '../runtime/sandbox/harness.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { createNodeHarness } from '../support/node-harness.ts'
import { broadcast, createPlan, simulateProgram } from '../support/run.ts'

const harness = await setUpHarness()
const antiEntropy = '2-gossip-protocol/4-anti-entropy'
const locate = (file: string) => path.join(findPackageRoot(), 'solutions', file)
const load = async (file: string): Promise<ProgramMain> => (await import(locate(file))).default

// biome-ignore format: one row per program
it.each<[string, Value[], Value[]]>([
  [`${antiEntropy}/variants/stars.ts`, [3888, 3889], [5018, 5019]],
  [`${antiEntropy}/references/three-designs.ts`, [3, 4], [23, 24]],
  ['1-naive-broadcast/5-partition-healing/variants/digest.js', [3, 4], [23, 24]],
  ['2-gossip-protocol/5-tuning/variants/tree-and-repair.ts', [3724, 3725], [4045, 4046]],
  ['3-topology-aware-gossip/3-hybrid-gossip/variants/tree-and-hashes.ts', ['ac1'], ['abP']],
  ['3-topology-aware-gossip/4-partition-simulation/variants/firewall.js', [2512, 2513], [4450, 4451]],
])('%s reconciles %j with %j, which collide in a simpler hash', async (file, left, right) => {
  const nodes = nodeIds(2)
  const values = [...left, ...right]
  const operations = values.map((value, i) => broadcast(1000, i < left.length ? 'n1' : 'n2', value, `c${i + 1}`))
  if (file.includes('three-designs'))
    operations.unshift(...nodes.map((node) => ({ at: 0, client: 'c9', node, body: { type: 'configure', design: 'digest' } })))
  const plan = createPlan({
    ...(!file.startsWith(antiEntropy) && { topology: fullMeshTopology(2) }),
    operations,
    faults: [isolateAll(nodes, 900, 5000)],
  })
  const runs: Run[] = []
  await harness.sandbox.run(await bundleOrThrow(locate(file)), [plan], (trace) => void runs.push(new Run(trace)))
  expect(values.flatMap((value) => runs[0]?.replicas.nodesMissing(value))).toEqual([])
})

describe.each([
  'solution.ts',
  'variants/stars.ts',
  'variants/full-state.ts',
  'variants/syn-ack-ack2.ts',
  'variants/merkle-tree.js',
  'repairs/always-full-state.ts',
])("the digest of 2.4's %s", async (file) => {
  const main = await load(`${antiEntropy}/${file}`)

  // Outside the sandbox, `setInterval` is real, so thousands of nodes would gossip until this worker exits.
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  function computeDigest(values: Value[]) {
    const node = createNodeHarness(main)
    for (const message of values) node.receive('c1', { type: 'broadcast', message }, 1)
    node.receive('c1', { type: 'digest' }, 2)
    return JSON.stringify(node.sent.at(-1)?.body)
  }

  it('ignores order and duplicates, and changes if one value is replaced', async () => {
    const value = fc.oneof(
      fc.nat(9),
      fc.nat(9).map(String),
      fc.maxSafeInteger(),
      fc.string({ unit: 'binary' }),
    )
    const property = fc.property(fc.uniqueArray(value, { minLength: 2 }), (values) => {
      const set = values.slice(1)
      expect(computeDigest([...set.toReversed(), ...set])).toBe(computeDigest(set))
      expect(computeDigest(values.slice(0, -1))).not.toBe(computeDigest(set))
    })
    await fc.assert(property)
  })

  // Random values rarely expose a weak hash. Similar ones do, because their hashes partly cancel out.
  it('differs for every pair of consecutive integers', () => {
    const digests = Array.from({ length: 3000 }, (_, i) => computeDigest([2 * i, 2 * i + 1]))
    expect(new Set(digests).size).toBe(digests.length)
  })
})

it.each([
  '3-topology-aware-gossip/4-partition-simulation',
  '4-epidemic-crdts/1-gset',
  '4-epidemic-crdts/2-twopset',
  '5-beyond-the-track/3-orset',
  '5-beyond-the-track/5-pn-counter',
])('a node of %s sends no more messages in a larger cluster', async (folder) => {
  const main = await load(`${folder}/solution.ts`)
  const countSends = (size: number) =>
    simulateProgram(main, { nodes: nodeIds(size), until: 900 }).forwards({ from: 'n1' }).length
  expect(countSends(5)).toBeGreaterThan(0)
  expect(countSends(20)).toBe(countSends(5))
})

it('the stars variant of 3.3 needs only one repair for a value that the whole tree missed', async () => {
  const nodes = nodeIds(13)
  const run = simulateProgram(await load('3-topology-aware-gossip/3-hybrid-gossip/variants/stars.ts'), {
    nodes,
    // n13 is a leaf, so the other nodes are connected without it.
    operations: [broadcast(100, 'n13', 42)],
    faults: [isolateAll(nodes, 0, 200)],
  })
  expect(run.replicas.nodesMissing(42)).toEqual([])
  expect(run.messages({ type: 'repair' })).toHaveLength(1)
})

describe('5.6', () => {
  const write = (at: number, node: string, key: string, value: Value) => ({
    at,
    client: 'c1',
    node,
    body: { type: 'write', key, value },
  })
  const readKeys = (at: number, node: string, keys: string[]) =>
    keys.map((key) => ({ at, client: 'c2', node, body: { type: 'kv_read', key } }))
  const restart = (node: string, at: number): Fault => ({ kind: 'crash', node, at, restartAt: at + 100 })

  /** Runs a program, and returns the values that its clients read, in order. */
  async function listReads(file: string, setup: Partial<Plan>) {
    const plan = createPlan({
      contract: storeContract,
      maxPacketBytes: 1400,
      observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: ['k0'] },
      ...setup,
    })
    const bundle = await bundleOrThrow(locate(`5-beyond-the-track/6-bounded-packets/${file}`))
    const runs: Run[] = []
    await harness.sandbox.run(bundle, [plan], (trace) => void runs.push(new Run(trace)))
    return runs.flatMap((run) => run.requests('kv_read')).map(({ reply }) => reply?.body.value)
  }

  const nodes = nodeIds(3)
  const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
  /** Write number i stores the value i, at i * gapMs. The nodes and the keys take turns. */
  const writeInTurn = (count: number, gapMs: number) =>
    Array.from({ length: count }, (_, i) => write(i * gapMs, `n${1 + (i % 3)}`, `k${i % 10}`, i))

  // The second row is the weakness that the lesson and the variant's comment describe.
  it.each([
    ['solution.ts', nodes, ['old', 'old', 'old']],
    ['variants/scuttlebutt.js', ['n2', 'n3'], ['old', undefined]],
  ])('%s, after a crash destroys the only copy of an overwrite', async (file, readers, expected) => {
    // The overwrite fits in no packet, so it's certain to be unsent. n2 gets "old", and n3 then hears only from n1.
    const reads = await listReads(file, {
      nodes,
      operations: [
        write(10, 'n1', 'k0', 'old'),
        write(2000, 'n1', 'other', 'x'),
        write(2000, 'n1', 'k0', '.'.repeat(1400)),
        ...readers.flatMap((node) => readKeys(6000, node, ['k0'])),
      ],
      faults: [
        partition('n3 alone', 0, 2100, isolateNode(nodes, 'n3')),
        partition('n2 alone', 1900, 4000, isolateNode(nodes, 'n2')),
        restart('n1', 4000),
      ],
      until: 6100,
    })
    expect(reads).toEqual(expected)
  })

  it('catches up within 2 s after 5,000 writes, so a rolling restart rolls nothing back', async () => {
    const restartTimes = nodes.map((node, i) => ({ node, at: 8000 + 2100 * i }))
    const reads = await listReads('solution.ts', {
      nodes,
      operations: [
        ...writeInTurn(5000, 1),
        ...restartTimes.flatMap(({ node, at }) => readKeys(at + 2000, node, keys)),
      ],
      faults: restartTimes.map(({ node, at }) => restart(node, at)),
      until: 14_500,
    })
    const lastValues = keys.map((_, i) => 4990 + i)
    expect(reads).toEqual([...lastValues, ...lastValues, ...lastValues])
  })

  it('converges after a rolling restart during writes', async () => {
    const reads = await listReads('solution.ts', {
      nodes,
      operations: [...writeInTurn(300, 10), ...nodes.flatMap((node) => readKeys(6000, node, keys))],
      faults: nodes.map((node, i) => restart(node, 1000 * (i + 1))),
      until: 6100,
    })
    const onFirstNode = reads.slice(0, keys.length)
    expect(onFirstNode).toEqual(keys.map(() => expect.any(Number)))
    expect(reads).toEqual([...onFirstNode, ...onFirstNode, ...onFirstNode])
  })
})
