import { assert, describe, expect, it } from 'vitest'
import { buildLiveNetworkView, buildNetworkView } from '../../../../lib/grading/cluster/network-view.ts'
import { createPlaygroundPlan } from '../../../../lib/grading/playground/setup.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { buildPropagationModel } from '../../../../lib/ui/models/table/build-table.ts'
import { pickValueRows } from '../../../../lib/ui/models/table/value-rows.ts'
import { createLiveViewer, getConvergence } from '../../../../lib/ui/models/viewer/live-viewer.ts'
import { runPlan } from '../../../support/run.ts'
import { broadcast, floodTrace, line } from '../../flood.ts'
import { createCheck } from '../../reports.ts'

// Unless a test passes in a failure, every mark comes from the task's rules alone.

const load = async (file: string) =>
  (await import(new URL(`../../../../${file}.ts`, import.meta.url).href)).default

type Request = [at: number, node: string, body: Body]

async function play(
  task: string,
  program: string,
  requests: Request[],
  overrides: Partial<Plan> = {},
): Promise<Trace> {
  const plan = createPlaygroundPlan(await load(`exercises/${task}/grader`), { nodes: 3, seed: 1 })
  const operations = requests.map(([at, node, body], index) => ({ at, node, body, client: `c${10 + index}` }))
  const main = await load(`${program === 'stub' ? 'exercises' : 'solutions'}/${task}/${program}`)
  return runPlan(main, {
    ...plan,
    operations: [...plan.operations, ...operations],
    until: 10_000,
    ...overrides,
  }).trace
}

const modelAt = (trace: Trace, at: number) =>
  buildPropagationModel(buildLiveNetworkView(trace), { at, since: at })
const listMarks = (trace: Trace, at: number) =>
  modelAt(trace, at).marked.map(({ mark, nodes }) => [mark, ...nodes])

describe('a broadcast that a partition drops', () => {
  const faults: Plan['faults'] = [
    { kind: 'partition', name: 'p', from: 0, to: 3000, links: [{ from: ['n2'], to: ['n3'] }] },
  ]
  const flood = (expects: NonNullable<Plan['expects']>) =>
    floodTrace(line(3), [broadcast(100, 'n1', 7)], { faults, expects, until: 9000 })

  it('is missing only once the deadline after the heal has passed', () => {
    const trace = flood({ convergeWithinMs: 1000 })
    expect([2000, 3999, 4000].map((at) => listMarks(trace, at))).toEqual([[], [], [['missing', 'n3']]])
  })

  it.each([
    [4000, [7, 8]],
    [3900, [7]],
  ])('shares a failure at %d ms with other values only if that is their deadline', (at, values) => {
    // The last write moves the run's own deadline to 4,500 ms.
    const writes = [broadcast(100, 'n1', 7), broadcast(200, 'n1', 8), broadcast(3500, 'n1', 9)]
    const trace = floodTrace(line(3), writes, { faults, expects: { convergeWithinMs: 1000 }, until: 4200 })
    const network = buildNetworkView(trace)
    const result = createCheck('convergence', 'Converges', { value: 7, nodes: ['n3'] })
    const failure = { at, node: 'n3', missing: undefined, result }
    const { marked } = buildPropagationModel(network, { at, since: at, failure })
    expect(marked.map(({ column }) => network.propagation.values[column]?.value)).toEqual(values)
  })

  it("isn't marked if the task doesn't promise delivery", () => {
    expect(buildPropagationModel(buildNetworkView(flood({})), { at: 9000, since: 9000 }).marked).toEqual([])
  })
})

it('marks a counter on which all nodes agree, and never shows it as correct', async () => {
  const trace = await play('5-beyond-the-track/5-pn-counter', 'mistakes/merge-picks-one-total', [
    [100, 'n1', { type: 'add', delta: 3 }],
    [100, 'n2', { type: 'add', delta: 5 }],
  ])
  expect(modelAt(trace, 4000).getCell('n1', 0)).toMatchObject({ state: 'stale', text: '5' })
  expect(modelAt(trace, 4000).describeExpected(0)).toBe('8')
  expect(listMarks(trace, 6000)).toEqual([['wrong', 'n1', 'n2', 'n3']])
  expect([4000, 6000].map((at) => getConvergence(createLiveViewer(trace, at)))).toEqual([undefined, 'wrong'])
})

it.each([
  ['4-epidemic-crdts/2-twopset', 'solution', 'absent', undefined],
  ['4-epidemic-crdts/2-twopset', 'problem', 'absent', 'resurrected'],
  ['5-beyond-the-track/3-orset', 'solution', 'present', undefined],
  ['5-beyond-the-track/3-orset', 'mistakes/tombstones-without-tags', 'present', 'lost'],
])('judges an add after a remove by the rules of %s, for its %s', async (task, program, expected, mark) => {
  const requests = ['add', 'remove', 'add'].map(
    (type, index): Request => [100 + 1000 * index, 'n1', { type, element: 'x' }],
  )
  const model = modelAt(await play(task, program, requests), 10_000)
  expect([model.describeExpected(0), model.findMark('n1', 0)]).toEqual([expected, mark])
})

it('names the lost write in a cell, next to the value that the node holds', async () => {
  const writes: Request[] = [
    [100, 'n1', { type: 'write', key: 'x', value: 'milk' }],
    [110, 'n2', { type: 'write', key: 'x', value: 'bread' }],
  ]
  const trace = await play('4-epidemic-crdts/3-lww-kv', 'solution', writes)
  expect(listMarks(trace, 10_000)).toEqual([])
  const plan = { ...trace.plan, expects: { ...trace.plan.expects, keepsConcurrentWrites: true } }
  expect(modelAt({ ...trace, plan }, 10_000).getCell('n1', 0)).toMatchObject({
    state: 'lost',
    text: '"bread" (lost "milk")',
  })
})

it('never shows a crashed member as correct, and marks it after the deadline', async () => {
  const faults: Plan['faults'] = [{ kind: 'crash', node: 'n3', at: 100 }]
  const trace = await play('5-beyond-the-track/1-swim', 'solution', [], {
    faults,
    expects: { dropWithinMs: 500 },
  })
  expect(modelAt(trace, 200).getCell('n1', 2)).toMatchObject({ state: 'stale', isCorrect: false })
  expect(listMarks(trace, 600)).toEqual([['wrongly alive', 'n1', 'n2']])
})

it.each([
  ['4-epidemic-crdts/1-gset', { type: 'add', element: 1 }],
  ['5-beyond-the-track/5-pn-counter', { type: 'add', delta: 1 }],
])("doesn't say that the stubs of %s agree", async (task, body) => {
  const trace = await play(task, 'stub', [[100, 'n1', body]])
  expect(getConvergence(createLiveViewer(trace, 9000))).toBe('rejected')
})

it('follows the newest values, and pins the worst one', () => {
  const writes = Array.from({ length: 20 }, (_, index) =>
    broadcast(100 * index, index === 2 ? 'n1' : 'n6', 1000 + index),
  )
  const model = modelAt(floodTrace(line(11), writes, { expects: { latency: { maxMs: 60 } } }), 1550)
  assert(model.marked.length === 1)
  const rows = pickValueRows(model, { count: 4, isFollowing: true, concurrency: 1, getLatency: undefined })
  expect(rows).toEqual({ pinned: 2, listed: [13, 14, 15], stride: 1 })
})

it('calls an overdue value late, and not missing, if it arrives later in the run', () => {
  const trace = floodTrace(line(9), [broadcast(100, 'n1', 7)], { expects: { convergeWithinMs: 45 } })
  const model = buildPropagationModel(buildNetworkView(trace), { at: 170, since: 170 })
  expect(model.findMark('n9', 0)).toBe('late')
})

it('takes no side while either of two writes may win', async () => {
  const requests = ['n1', 'n2'].flatMap((node): Request[] => [
    [10, node, { type: 'set_mode', mode: 'lww' }],
    [100, node, { type: 'vv_write', key: 'x', value: node, context: {} }],
  ])
  const network = buildNetworkView(await play('4-epidemic-crdts/4-lww-data-loss', 'solution', requests))
  const { values } = network.propagation
  const cursor = { at: 101, since: 101 }
  expect(buildPropagationModel(network, cursor).isUndecided?.(0)).toBe(true)

  const result = createCheck('convergence', 'Converges', { winners: values.map(({ value }) => value) })
  const failure = { at: 101, node: 'n2', missing: values[0], result }
  expect(buildPropagationModel(network, { ...cursor, failure }).marked).toMatchObject([
    { mark: 'diverged', nodes: ['n1', 'n2'] },
  ])
})
