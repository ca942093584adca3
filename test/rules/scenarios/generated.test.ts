import { expect, it } from 'vitest'
import { groupBy, pairwise } from '../../../lib/common/collections.ts'
import { buildSeededPlan } from '../../../lib/rules/grader/planned-runs.ts'
import type { FaultModel } from '../../../lib/rules/scenarios/fault-model.ts'
import { generatedScenario } from '../../../lib/rules/scenarios/generated.ts'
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

function drawPlans(faultModel: FaultModel, count = 200, firstSeed = 1): Plan[] {
  const scenario = generatedScenario({
    seeds: 1,
    faultModel,
    workload: (_, schedule) =>
      createPlan({
        nodes: schedule.nodes,
        until: schedule.endsAt + 5000,
        operations: schedule.slots.map(({ at, node, item }) => broadcast(at, node, item)),
      }),
  })
  return Array.from({ length: count }, (_, index) => buildSeededPlan(scenario, firstSeed + index))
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
  // Larger runs have shorter faults, and only one tiny run has faults of over 12 s.
  const tiny = drawPlans(baseModel, 600).filter((_, index) => ![0, 3, 4, 5, 7, 8].includes((index + 1) % 10))
  const durations = tiny.flatMap(getPartitionMs)
  const belowGeometricMean = durations.filter((ms) => ms < Math.sqrt(200 * 12_000))
  expect(belowGeometricMean.length / durations.length).toBeCloseTo(0.5, 1)
})

it('includes a long partition in every ten consecutive seeds', () => {
  for (let seed = 1; seed <= 50; seed++)
    expect(Math.max(...drawPlans(baseModel, 10, seed * 1000 + 1).flatMap(getPartitionMs))).toBeGreaterThan(
      20_000,
    )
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

it('has one run with many nodes and one with hundreds of requests in every ten, and keeps half tiny', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const plans = drawPlans({ ...baseModel, nodes: { min: 2, max: 25 } }, 10, seed * 1000 + 1)
    expect([
      plans.filter(({ nodes }) => nodes.length >= 10).length,
      plans.filter(({ operations }) => operations.length > 300).length,
      plans.filter(({ nodes, operations }) => nodes.length <= 5 && operations.length <= 12).length >= 5,
    ]).toEqual([1, 1, true])
  }
})

it("has two nodes write throughout the model's highest loss, with no outage, in each grading's eleventh run", () => {
  for (let seed = 1011; seed < 10_000; seed += 1000) {
    const [plan] = drawPlans({ ...fullModel, nodes: { min: 2, max: 25 } }, 1, seed) as [Plan]
    expect(plan.nodes).toHaveLength(2)
    expect(plan.faults).toMatchObject([{ kind: 'loss', from: 0, probability: 0.2 }])
    expect(plan.operations.at(-1)?.at).toBeLessThan(getFaults(plan, 'loss')[0]?.to ?? 0)
    expect(pairwise(plan.operations).filter(([a, b]) => a.node !== b.node).length).toBeGreaterThan(200)
  }
})

it('keeps one node busy through a fault and its recovery in a steady run', () => {
  const [plan] = drawPlans(baseModel, 1, 1007) as [Plan]
  const times = plan.operations.map(({ at }) => at)
  const [{ from, to } = { from: 0, to: Infinity }] = getFaults(plan, 'partition')
  expect(new Set(plan.operations.map(({ node }) => node)).size).toBe(1)
  expect(Math.max(...times.map((at, index) => at - (times[index - 1] ?? from)))).toBeLessThan(200)
  expect(times.at(-1)).toBeGreaterThan(to + 2000)
})

it.each([
  [1007, 1],
  [1017, 3],
])('writes through the deadline in steady run %i, on %i nodes', (firstSeed, writerCount) => {
  for (let seed = firstSeed; seed < 10_000; seed += 1000) {
    const [plan] = drawPlans({ ...baseModel, loss: 0.2, valueDeadlineMs: 5000 }, 1, seed) as [Plan]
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
  for (let seed = 1010; seed < 20_000; seed += 1000) {
    const [{ operations, faults }] = drawPlans(model, 1, seed) as [Plan]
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
  expect(drawPlans(baseModel, 10, 1001).some(wraps)).toBe(true)
})
