// Properties of the shipped programs that no grader requires, but that a learner who copies one relies on.
import path from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { contract as storeContract } from '../../exercises/5-beyond-the-track/6-bounded-packets/scenarios.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { isolateAll, isolateNode, partition } from '../../lib/rules/scenarios/partitions.ts'
import { fullMeshTopology, nodeIds } from '../../lib/rules/scenarios/topologies.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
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
  [`${antiEntropy}/solution.ts`, [3888, 3889], [5018, 5019]],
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

  it('ignores order and duplicates, and changes if one value is replaced', () => {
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
    fc.assert(property)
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

it('3.3 needs only one repair for a value that the whole tree missed', async () => {
  const nodes = nodeIds(13)
  const run = simulateProgram(await load('3-topology-aware-gossip/3-hybrid-gossip/solution.ts'), {
    nodes,
    // n13 is a leaf, so the other nodes are connected without it.
    operations: [broadcast(100, 'n13', 42)],
    faults: [isolateAll(nodes, 0, 200)],
  })
  expect(run.replicas.nodesMissing(42)).toEqual([])
  expect(run.messages({ type: 'repair' })).toHaveLength(1)
})

it("5.6's replicas agree after a crash destroys the only copy of an overwrite", async () => {
  const nodes = nodeIds(3)
  const write = (at: number, key: string, value: string) => ({
    at,
    client: 'c1',
    node: 'n1',
    body: { type: 'write', key, value },
  })
  // The overwrite fits in no packet, so it's certain to be unsent. n2 gets "old", and n3 then hears only from n1.
  const writes = [write(10, 'k', 'old'), write(2000, 'other', 'x'), write(2000, 'k', '.'.repeat(1400))]
  const plan = createPlan({
    nodes,
    contract: storeContract,
    observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: ['k'] },
    operations: [
      ...writes,
      ...nodes.map((node) => ({ at: 6000, client: 'c2', node, body: { type: 'kv_read', key: 'k' } })),
    ],
    faults: [
      partition('n3 alone', 0, 2100, isolateNode(nodes, 'n3')),
      partition('n2 alone', 1900, 4000, isolateNode(nodes, 'n2')),
      { kind: 'crash', node: 'n1', at: 4000, restartAt: 4100 },
    ],
    until: 6100,
  })
  const bundle = await bundleOrThrow(locate('5-beyond-the-track/6-bounded-packets/solution.ts'))
  const runs: Run[] = []
  await harness.sandbox.run(bundle, [plan], (trace) => void runs.push(new Run(trace)))
  expect(runs[0]?.requests('kv_read').map(({ reply }) => reply?.body.value)).toEqual(['old', 'old', 'old'])
})
