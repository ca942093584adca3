import { expect, it } from 'vitest'
import { groupBy, pairwise } from '../../../lib/common/collections.ts'
import { buildSeededPlan } from '../../../lib/rules/grader/planned-runs.ts'
import type { FaultModel } from '../../../lib/rules/scenarios/fault-model.ts'
import { generatedScenario } from '../../../lib/rules/scenarios/generated.ts'
import { toRunSeed } from '../../../lib/rules/scenarios/run-seeds.ts'
import { basicRuns, type ShapeName, standardRuns } from '../../../lib/rules/scenarios/run-shapes.ts'
import { times } from '../../../lib/rules/scenarios/sampling.ts'
import type { Fault, Plan } from '../../../lib/simulator/trace/plan.ts'
import { broadcast, createPlan } from '../../support/run.ts'

const baseModel: FaultModel = {
  nodes: { min: 3, max: 6 },
  latency: { kind: 'constant', ms: 10 },
  startMs: { min: 500, max: 1000 },
  partitions: { durationMs: { min: 200, max: 60_000 } },
}

const fullModel: FaultModel = {
  ...baseModel,
  pauses: { durationMs: { min: 100, max: 4000 } },
  crashes: { maxCount: 1 },
  loss: 0.2,
  duplicate: 0.1,
  clockSkewMs: { min: -1000, max: 1000 },
}

function createScenario(faultModel: FaultModel, runs = standardRuns) {
  return generatedScenario({
    runs,
    faultModel,
    workload: (_, schedule) =>
      createPlan({
        nodes: schedule.nodes,
        until: schedule.endsAt + 5000,
        operations: schedule.slots.map(({ at, node, item }) => broadcast(at, node, item)),
      }),
  })
}

function drawPlans(faultModel: FaultModel, count = 200, firstSeed = 1): Plan[] {
  const scenario = createScenario(faultModel)
  return times(count, (index) => buildSeededPlan(scenario, firstSeed + index))
}

/** A run of this shape from each of `count` gradings. */
function drawShape(shape: ShapeName, faultModel: FaultModel, count = 20): Plan[] {
  const scenario = createScenario(faultModel, [shape])
  return times(count, (seed) => buildSeededPlan(scenario, toRunSeed(seed + 1, 0)))
}

const getFaults = <Kind extends Fault['kind']>({ faults }: Plan, kind: Kind) =>
  faults.filter((fault): fault is Extract<Fault, { kind: Kind }> => fault.kind === kind)

const getPartitionMs = (plan: Plan) => getFaults(plan, 'partition').map(({ from, to }) => to - from)

it('draws only the faults in the model, within its bounds', () => {
  const plans = drawPlans(baseModel)
  expect(new Set(plans.flatMap(({ faults }) => faults.map(({ kind }) => kind)))).toEqual(
    new Set(['partition']),
  )
  expect(plans.filter(({ duplicate, reorder, skew }) => duplicate ?? reorder ?? skew)).toEqual([])
  expect(plans.flatMap(getPartitionMs).filter((ms) => ms < 200 || ms > 60_000)).toEqual([])
  expect(new Set(plans.map(({ nodes }) => nodes.length))).toEqual(new Set([3, 4, 5, 6]))
})

it('draws durations on a log scale', () => {
  const durations = drawShape('small', baseModel, 240).flatMap(getPartitionMs)
  const belowGeometricMean = durations.filter((ms) => ms < Math.sqrt(200 * 12_000))
  expect(belowGeometricMean.length / durations.length).toBeCloseTo(0.5, 1)
})

it('includes a long partition in the basic runs', () => {
  for (let seed = 1; seed <= 50; seed++)
    expect(
      Math.max(...drawPlans(baseModel, basicRuns.length, seed * 1000 + 1).flatMap(getPartitionMs)),
    ).toBeGreaterThan(20_000)
})

it.each<[string, (plan: Plan) => boolean]>([
  [
    'two partitions in a row',
    (plan) => getFaults(plan, 'partition').some(({ to }, index, all) => all[index + 1]?.from === to),
  ],
  [
    'the same node pausing twice',
    (plan) => getFaults(plan, 'pause').some(({ node }, index, all) => all[index + 1]?.node === node),
  ],
  [
    'three concurrent writers',
    ({ operations }) => operations.some(({ at }, index) => operations[index + 2]?.at === at),
  ],
  [
    'a repeated value',
    ({ operations }) => new Set(operations.map(({ body }) => body.message)).size < operations.length,
  ],
  ['a single request', ({ operations }) => operations.length === 1],
  [
    'a request after 10 s without requests or faults',
    (plan) =>
      getFaults(plan, 'partition').some(({ to }) => {
        const next = plan.operations.find(({ at }) => at >= to)
        const isQuiet = plan.faults.every((fault) => !('from' in fault) || fault.from < to)
        return isQuiet && next !== undefined && next.at - to > 10_000
      }),
  ],
  ['loss', (plan) => getFaults(plan, 'loss').length > 0],
  ['duplication', ({ duplicate }) => duplicate !== undefined],
  ['clock skew', ({ skew }) => skew !== undefined],
])('has %s in some runs but not in all', (_, hasFeature) => {
  expect(new Set(drawPlans(fullModel).map(hasFeature))).toEqual(new Set([true, false]))
})

it('sends no request to a node that is paused or down, and limits crashes', () => {
  for (const plan of drawPlans(fullModel)) {
    const crashes = getFaults(plan, 'crash')
    const outages = [
      ...getFaults(plan, 'pause'),
      ...crashes.map(({ node, at }) => ({ node, from: at, to: plan.until })),
    ]
    expect(crashes.length).toBeLessThanOrEqual(1)
    for (const { node, from, to } of outages)
      expect(
        plan.operations.filter((request) => request.node === node && from <= request.at && request.at < to),
      ).toEqual([])
  }
})

it('has one run with many nodes and one with hundreds of requests in the basic runs, and keeps half small', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const plans = drawPlans({ ...baseModel, nodes: { min: 2, max: 25 } }, basicRuns.length, seed * 1000 + 1)
    expect([
      plans.filter(({ nodes }) => nodes.length >= 10).length,
      plans.filter(({ operations }) => operations.length > 300).length,
      plans.filter(({ nodes, operations }) => nodes.length <= 5 && operations.length <= 12).length >= 5,
    ]).toEqual([1, 1, true])
  }
})

it("has two nodes write throughout the model's highest loss, with no outage, in a lossy run", () => {
  for (const plan of drawShape('lossy', { ...fullModel, nodes: { min: 2, max: 25 } })) {
    expect(plan.nodes).toHaveLength(2)
    expect(plan.faults).toMatchObject([{ kind: 'loss', from: 0, probability: 0.2 }])
    expect(plan.operations.at(-1)?.at).toBeLessThan(getFaults(plan, 'loss')[0]?.to ?? 0)
    expect(pairwise(plan.operations).filter(([a, b]) => a.node !== b.node).length).toBeGreaterThan(200)
  }
})

it('keeps one node busy through a fault and its recovery in a steady run', () => {
  const [plan] = drawShape('steady', baseModel, 1) as [Plan]
  const times = plan.operations.map(({ at }) => at)
  const [{ from, to } = { from: 0, to: Infinity }] = getFaults(plan, 'partition')
  expect(new Set(plan.operations.map(({ node }) => node)).size).toBe(1)
  expect(Math.max(...times.map((at, index) => at - (times[index - 1] ?? from)))).toBeLessThan(200)
  expect(times.at(-1)).toBeGreaterThan(to + 2000)
})

it.each<[ShapeName, number]>([
  ['steady', 1],
  ['allSteady', 3],
])('writes through the deadline in a %s run, on %i nodes', (shape, writerCount) => {
  for (const plan of drawShape(shape, { ...baseModel, loss: 0.2, valueDeadlineMs: 5000 })) {
    const healedAt = Math.max(...plan.faults.map((fault) => ('to' in fault ? fault.to : 0)))
    const [backlog, load] = [
      plan.operations.slice(0, plan.nodes.length),
      plan.operations.slice(plan.nodes.length),
    ]
    expect(new Set(backlog.flatMap(({ at, node }) => (at < healedAt - 2000 ? node : [])))).toEqual(
      new Set(plan.nodes),
    )
    const writers = [...groupBy(load, ({ node }) => node).values()]
    expect(writers).toHaveLength(writerCount)
    for (const own of writers) {
      expect(own[0].at).toBeLessThan(healedAt)
      expect(Math.max(...pairwise(own).map(([a, b]) => b.at - a.at))).toBeLessThan(100)
      expect(own.at(-1)?.at).toBeGreaterThan(healedAt + 5000)
    }
  }
})

it.each<[string, FaultModel]>([
  ['a partition', { ...baseModel, partitions: { durationMs: { min: 200, max: 60_000 }, oneWay: true } }],
  ['loss', { nodes: baseModel.nodes, latency: baseModel.latency, startMs: baseModel.startMs, loss: 0.2 }],
])('has a burst and a hot item during %s in every grading', (_, model) => {
  for (const { operations, faults } of drawShape('backlog', model)) {
    const hit = operations.filter(({ at, node }) =>
      faults.some(
        (fault) =>
          'to' in fault &&
          fault.from <= at &&
          at < fault.to &&
          (!('links' in fault) || fault.links.some(({ from }) => from.includes(node))),
      ),
    )
    for (const groups of [
      groupBy(hit, ({ at, node }) => `${at} ${node}`),
      groupBy(hit, ({ body }) => body.message),
    ])
      expect(Math.max(...[...groups.values()].map(({ length }) => length))).toBeGreaterThan(32)
  }
})

it.each<[string, (ms: number) => number]>([
  ['the month', (ms) => new Date(ms).getUTCMonth()],
  ['a signed 32-bit clock', (ms) => ms | 0],
  ['an unsigned 32-bit clock', (ms) => ms >>> 0],
])('wraps %s between two requests', (_, truncate) => {
  const wraps = ({ operations, epochMs = 0 }: Plan) =>
    pairwise(operations).some(([a, b]) => truncate(epochMs + b.at) < truncate(epochMs + a.at))
  expect(drawPlans(baseModel, basicRuns.length, 1001).some(wraps)).toBe(true)
})

it('has every node write faster than a round trip, for longer than the deadline, in a dense run', () => {
  const model: FaultModel = {
    ...fullModel,
    latency: { kind: 'uniform', min: 5, max: 20 },
    valueDeadlineMs: 5000,
  }
  for (const { nodes, operations, faults, latency } of drawShape('dense', model)) {
    expect({ faults, latency }).toEqual({ faults: [], latency: { kind: 'constant', ms: 20 } })
    for (const node of nodes) {
      const writtenAt = operations.flatMap((request) => (request.node === node ? request.at : []))
      expect(Math.max(...pairwise(writtenAt).map(([a, b]) => b - a))).toBeLessThan(40)
      expect(Math.max(...writtenAt) - Math.min(...writtenAt)).toBeGreaterThan(5000)
    }
  }
})

it('ends even the shortest grading with every fault, and writes to a node before its crash and after its restart', () => {
  const scenario = createScenario(
    {
      ...fullModel,
      nodes: { min: 2, max: 25 },
      crashes: { maxCount: 1, downMs: { min: 50, max: 20_000 } },
      reorder: { probability: 0.2, maxDelayMs: 100 },
      clockStepMs: { min: 100, max: 200 },
    },
    ['small'],
  )
  for (let seed = 1; seed <= 100; seed++) {
    const plan = buildSeededPlan(scenario, toRunSeed(seed, scenario.seeds - 1))
    expect(plan).toMatchObject({
      shape: 'everyFault',
      duplicate: 0.1,
      reorder: 0.2,
      skew: expect.any(Object),
    })
    expect(plan.faults.map(({ kind }) => kind)).toEqual(['partition', 'pause', 'crash', 'loss', 'clock-step'])
    for (const { node, at, restartAt = Infinity } of getFaults(plan, 'crash')) {
      const writtenAt = plan.operations.flatMap((request) => (request.node === node ? request.at : []))
      expect(Math.min(...writtenAt)).toBeLessThan(at)
      expect(Math.max(...writtenAt)).toBeGreaterThan(restartAt)
    }
  }
})

it.each<Partial<FaultModel>>([{ nodes: { min: 2, max: 2 } }, { maxPhases: 2 }])(
  'rejects a model that has no room for its faults, with %j',
  (limit) => expect(() => createScenario({ ...fullModel, ...limit })).toThrow('must allow'),
)

it('has a one-way partition in every grading, if the model allows one', () => {
  const partitions = { durationMs: { min: 200, max: 2000 }, oneWay: true }
  for (const plan of drawShape('everyFault', { ...baseModel, partitions }))
    expect(getFaults(plan, 'partition').map(({ links }) => links.length)).toEqual([1])
})
