import { describe, expect, it } from 'vitest'
import treeGrader from '../../exercises/3-topology-aware-gossip/2-tree-failure/grader/grader.ts'
import swimGrader from '../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import { listCompletions } from '../../lib/cli/commands/completion/candidates.ts'
import { commands } from '../../lib/cli/commands.ts'
import { serializePlanFile } from '../../lib/playground/play/plan-file.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import { fullMeshTopology, lineTopology } from '../../lib/rules/scenarios/topologies.ts'
import type { Fault, Plan, Topology } from '../../lib/simulator/trace/plan.ts'
import { runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir, programPath } from './workbench.ts'

const plan: Plan = {
  scenario: 'playground',
  seed: 1,
  nodes: ['n1', 'n2'],
  topology: { n1: ['n2'], n2: ['n1'] },
  latency: { kind: 'constant', ms: 10 },
  faults: [{ kind: 'partition', name: 'halves', from: 1, to: 1000, links: [{ from: ['n1'], to: ['n2'] }] }],
  operations: [{ at: 100, client: 'c1', node: 'n1', body: { type: 'broadcast', message: 7 } }],
  observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
  contract: { broadcast: { message: 'value' } },
  until: 7000,
}

/** n1 gets a broadcast after `down` have crashed for good. Task 1.3 allows three crashes. */
function serializeCrashPlan(topology: Topology, down: string[]) {
  const faults = down.map((node): Fault => ({ kind: 'crash', node, at: 50 }))
  return serializePlanFile({ task: '1.3', plan: { ...plan, nodes: Object.keys(topology), topology, faults } })
}

const cwd = createTempDir({
  'disconnected.plan.json': serializeCrashPlan(lineTopology(3), ['n2']),
  'three-crashes.plan.json': serializeCrashPlan(fullMeshTopology(6), ['n2', 'n3', 'n4']),
  'four-crashes.plan.json': serializeCrashPlan(fullMeshTopology(6), ['n2', 'n3', 'n4', 'n5']),
  'partition.plan.json': serializePlanFile({ task: '1.5', plan }),
  'plans/short.plan.json': serializePlanFile({ task: '1.5', plan: { ...plan, until: 1500 } }),
  // Task 1.1 has a reliable network, and task 3.3 allows 15 s.
  'no-partitions.plan.json': serializePlanFile({ task: '1.1', plan }),
  'longer-deadline.plan.json': serializePlanFile({ task: '3.3', plan }),
  'copies.plan.json': serializePlanFile({
    task: '1.5',
    plan: {
      ...plan,
      operations: [100, 200].map((at) => ({
        at,
        client: 'c1',
        node: 'n1',
        body: { type: 'broadcast', message: at },
        copies: { constructor: 'constructor', toString: 'type', message: 'valueOf' },
      })),
    },
  }),
  'reads.plan.json': serializePlanFile({
    task: '1.5',
    plan: {
      ...plan,
      operations: [100, 200, 300, 400, 500, 600].map((at) => ({
        at,
        client: 'c1',
        node: 'n1',
        body: { type: 'read' },
      })),
    },
  }),
  'tie.plan.json': serializePlanFile({
    task: '4.3',
    plan: {
      scenario: 'playground',
      seed: 1,
      nodes: plan.nodes,
      latency: plan.latency,
      faults: [],
      operations: plan.nodes.map((node, index) => ({
        at: 100,
        client: `c${index + 1}`,
        node,
        body: { type: 'kv_merge', entries: { x: { value: node, ts: 5, node } } },
      })),
      observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: ['x'] },
      contract: { kv_merge: { entries: 'object' } },
      until: 7000,
    },
  }),
  // The crashed node has been dropped from two of the four lists.
  'dropping.plan.json': serializePlanFile({
    task: '5.1',
    plan: {
      ...createPlaygroundPlan(swimGrader, { seed: 1 }),
      faults: [{ kind: 'crash', node: 'n3', at: 1001 }],
      until: 12_900,
    },
  }),
  'tree.plan.json': serializePlanFile({
    task: '3.2',
    plan: { ...createPlaygroundPlan(treeGrader, { seed: 1 }), operations: plan.operations, until: 7000 },
  }),
  'bad.plan.json': serializePlanFile({ task: '1.5', plan: { ...plan, until: -1 } }),
  'throws.ts': `export default function (node) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', () => { console.log('last words'); throw new Error('boom') })
}`,
  'rejects.ts': `export default function (node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  node.on('broadcast', () => { throw node.error(10, 'Not written yet.') })
}`,
  'silent.ts': `export default function (node) {
  const messages = []
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages }))
  node.on('broadcast', ({ message }) => { messages.push(message); return { type: 'broadcast_ok' } })
}`,
  'unreadable.ts': 'export default function () {}',
  'broken.ts': 'export default function ( {',
})
const floods = programPath('1.1', 'solution.ts')
const retries = programPath('1.5', 'variants/batched-acks.ts')

describe.concurrent('a plan file', () => {
  it.each([
    [
      'partition',
      floods,
      1,
      /n1 can't send to n2.*broadcast 7 at n1.*heals.*7 · n2 lacks 7.*didn't converge/,
    ],
    ['no-partitions', floods, 0, /7 · n2 lacks 7.*replicas differ\..*after the partition at 1 ms\./],
    ['disconnected', programPath('1.3', 'solution.ts'), 0, /n3 lacks 7.*replicas differ\./],
    ['three-crashes', 'silent.ts', 1, /didn't converge/],
    ['four-crashes', 'silent.ts', 0, /replicas differ\..*after the crash of n5 at 50 ms\./],
    ['tree', 'silent.ts', 1, /didn't converge/],
    // This program has no handler for `check_acks`, and needs none.
    ['tree', programPath('3.2', 'solution.ts'), 0, /✓ 3.2 The replicas agree/],
    ['longer-deadline', floods, 0, /differ so far/],
    ['partition', retries, 0, /n2 learns 7.*replicas agree/],
    ['copies', retries, 0, /n2 learns 100, 200.*replicas agree/],
    ['reads', floods, 0, /100 ms 6 requests, until 600 ms.*1 s Heal.*7 s The plan ends/],
    ['dropping', programPath('5.1', 'solution.ts'), 0, /n4 drops n3.*differ so far/],
    ['plans/short', floods, 0, /differ so far/],
    ['partition', 'throws.ts', 1, /last words.*failed with an error.*throws\.ts:3:\d+: Error: boom/],
    [
      'partition',
      'rejects.ts',
      1,
      /✗ 1.5 Your program rejected every write.*replied to 1 request with an error.*Not written yet/,
    ],
    ['partition', 'unreadable.ts', 1, /Can't read the state of n1/],
    ['partition', 'broken.ts', 1, /does not build/],
  ])('%s is replayed with %s', async (name, file, code, output) => {
    const result = await runWorkbench(['replay', `${name}.plan.json`, '--file', file, '--logs'], { cwd })
    expect(result).toMatchObject({ code, stderr: '' })
    expect(collapseWhitespace(result.stdout)).toMatch(output)
  })

  it.each([
    ['solution.ts', 0],
    ['mistakes/no-tie-breaker.ts', 1],
  ])('with equal timestamps is replayed with %s of 4.3', async (program, code) => {
    const result = await runWorkbench(['replay', 'tie.plan.json', '--file', programPath('4.3', program)], {
      cwd,
    })
    expect(result).toMatchObject({ code, stderr: '' })
  })

  it('is drawn by --diagram', async () => {
    const result = await runWorkbench(['replay', 'partition.plan.json', '--diagram', '--file', floods], {
      cwd,
    })
    expect(result).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/─ broadcast 7 \(partitioned\) ─+▶×/),
    })
  })

  it('is a usage error if it is invalid', async () => {
    const result = await runWorkbench(['replay', 'bad.plan.json', '--file', floods], { cwd })
    expect(result).toMatchObject({ code: 2, stdout: '', errorCode: 'invalid-plan-file' })
  })
})

it('completion offers plan files, and falls back to paths', async () => {
  const complete = async (word: string) =>
    (await listCompletions(commands, ['replay', word], cwd)).map((line) => line.split('\t')[0])
  expect(await complete('p')).toContain('partition.plan.json')
  expect(await complete('plans/')).toContain('plans/short.plan.json')
  expect(await complete('pla')).toEqual([':0'])
})
