import { expect, it } from 'vitest'
import { groupBy } from '../../../../lib/common/collections.ts'
import { toBurstPlan } from '../../../../lib/extras/maelstrom/workloads/bursts.ts'
import { listRacePlans } from '../../../../lib/extras/maelstrom/workloads/race-check.ts'
import { toTestSettings } from '../../../../lib/extras/maelstrom/workloads/settings.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'

const request = (type: string, fields: Partial<PlannedOperation> = {}): PlannedOperation => ({
  at: 60_000,
  client: 'c1',
  node: 'n1',
  body: { type },
  ...fields,
})

const createPlan = (scenario: string, size: number, operations: PlannedOperation[]): Plan => ({
  scenario,
  seed: 1,
  nodes: Array.from({ length: size }, (_, index) => `n${index + 1}`),
  latency: { kind: 'constant', ms: 100 },
  faults: [],
  operations,
  until: 70_000,
  contract: {},
})

it('takes a small cluster with the most request types', () => {
  const both = [request('add'), request('read')]
  const plans = [
    createPlan('alone', 1, both),
    createPlan('large', 25, both),
    createPlan('only-adds', 3, [request('add'), request('add'), request('add')]),
    createPlan('both', 4, both),
  ]
  expect(toBurstPlan(plans).scenario).toBe('both')
})

it('sends setup requests once, and each burst at one moment from different clients', () => {
  const plan = createPlan('one', 3, [request('configure', { isSetup: true }), request('add')])
  const { operations, until } = toBurstPlan([plan])
  const [setup = [], ...bursts] = groupBy(operations, ({ at }) => at).values()
  expect(setup).toMatchObject([{ at: 0, body: { type: 'configure' } }])
  expect(bursts.map(({ length }) => length)).toEqual(Array(8).fill(60))
  expect(new Set(operations.map(({ client }) => client)).size).toBe(operations.length)
  expect(operations.every(({ at }) => at < until)).toBe(true)
})

it('has every node paused when a burst after the first arrives', () => {
  const { operations, faults, nodes } = toBurstPlan([createPlan('one', 3, [request('add')])])
  const listPaused = (at: number) =>
    faults.flatMap((fault) => (fault.kind === 'pause' && fault.from < at && at < fault.to ? fault.node : []))
  const times = [...new Set(operations.map(({ at }) => at))]
  expect(times.map(listPaused)).toEqual([[], ...Array(7).fill(nodes)])
  expect(times.flatMap((at) => listPaused(at + 50))).toEqual([])
})

it('keeps a request with the client whose reply it copies', () => {
  const pair = [request('read'), request('write', { copies: { context: 'context' } })]
  const { operations } = toBurstPlan([createPlan('one', 3, Array(20).fill(pair).flat())])
  expect(operations[1]?.client).toBe(operations[0]?.client)
  expect(operations[2]?.client).not.toBe(operations[0]?.client)
})

it("has a partition only if the test loses messages, and falls back to the test's own size", () => {
  const describe = (options: object) =>
    listRacePlans(toTestSettings({ workload: 'broadcast', ...options }))
      .map(toBurstPlan)
      .map(({ nodes, faults }) => [nodes.length, faults.filter(({ kind }) => kind === 'partition').length])
  expect(describe({ nodeCount: 1, nemesis: 'partition' })).toEqual([[1, 0]])
  expect(describe({ nodeCount: 3, nemesis: 'partition' })).toEqual([[3, 1]])
  expect(describe({ nodeCount: 25 })).toEqual([
    [3, 0],
    [25, 0],
  ])
})
