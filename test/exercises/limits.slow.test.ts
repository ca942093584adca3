import { describe, expect, it } from 'vitest'
import { groupBy, pairwise } from '../../lib/common/collections.ts'
import type { Quantity } from '../../lib/course/track/limits.ts'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { getEpochMs } from '../../lib/simulator/trace/clock.ts'
import type { Fault, Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'

const findMax = (numbers: number[]) => numbers.reduce((a, b) => Math.max(a, b), 0)
const countDistinct = (items: unknown[]) => new Set(items.map((item) => JSON.stringify(item))).size
const countMostCommon = <Item>(items: Item[], toKey: (item: Item) => unknown) =>
  findMax([...groupBy(items, toKey).values()].map(({ length }) => length))

const listWrites = ({ operations }: Plan) =>
  operations.filter(({ body }) => ['message', 'element', 'value', 'delta'].some((field) => field in body))
/** What a write updates. A counter is the only item of its task. */
const getItem = ({ body }: PlannedOperation) =>
  JSON.stringify(body.key ?? body.message ?? body.element ?? null)
const listFaults = <Kind extends Fault['kind']>({ faults }: Plan, kind: Kind) =>
  faults.filter((fault): fault is Fault & { kind: Kind } => fault.kind === kind)

/** Every field of every request, at any depth. */
function listFields({ operations }: Plan): [string, unknown][] {
  const fields: [string, unknown][] = []
  JSON.stringify(operations, (name, value) => fields.push([name, value]) && value)
  return fields
}

/** In 3.4, requests make the partitions. */
function listBlockedMs({ operations }: Plan): number[] {
  const commands = operations.filter(({ body }) => ['partition', 'heal'].includes(body.type))
  return [...groupBy(commands, ({ node }) => node).values()].flatMap((own) =>
    pairwise(own).flatMap(([start, end]) => (start.body.type === 'partition' ? end.at - start.at : [])),
  )
}

/** Measures a plan's requests and faults, without trusting its `limit` field. Durations are in seconds. */
const measures: Record<Quantity, (plan: Plan) => number> = {
  nodes: ({ nodes }) => nodes.length,
  values: (plan) => countDistinct(listWrites(plan).map(getItem)),
  keys: (plan) => countDistinct(listWrites(plan).map(getItem)),
  'value-size': (plan) =>
    findMax(listFields(plan).map(([, value]) => (typeof value === 'string' ? value.length : 0))),
  repeats: (plan) => countMostCommon(listWrites(plan), getItem),
  clients: (plan) =>
    findMax(
      [...groupBy(listWrites(plan), getItem).values()].map((own) =>
        countDistinct(own.map(({ client }) => client)),
      ),
    ),
  'timestamp-range': (plan) =>
    findMax(
      listFields(plan).flatMap(([name, ts]) =>
        name === 'ts' && typeof ts === 'number' ? Math.abs(ts - getEpochMs(plan) / 1000) : [],
      ),
    ),
  'idle-time': ({ operations }) =>
    findMax(pairwise(operations.map(({ at }) => at).sort((a, b) => a - b)).map(([from, to]) => to - from)) /
    1000,
  partition: (plan) =>
    findMax([...listFaults(plan, 'partition').map(({ from, to }) => to - from), ...listBlockedMs(plan)]) /
    1000,
  'partition-count': (plan) =>
    countDistinct(listFaults(plan, 'partition').map(({ from }) => from)) +
    countMostCommon(
      plan.operations.filter(({ body }) => body.type === 'partition'),
      ({ node }) => node,
    ),
  restarts: (plan) =>
    countMostCommon(
      listFaults(plan, 'crash').filter(({ restartAt }) => restartAt),
      ({ node }) => node,
    ),
  stalls: (plan) => countMostCommon(listFaults(plan, 'pause'), ({ node }) => node),
  downtime: (plan) =>
    findMax(listFaults(plan, 'crash').map(({ at, restartAt = at }) => restartAt - at)) / 1000,
  uptime: ({ until }) => until / 1000,
  seats: ({ operations }) => findMax(operations.map(({ body }) => Number(body.seats ?? 0))),
}

describe.each(allTasks(loadTrack()).filter(({ limits }) => limits.length > 0))('$number', (task) => {
  it.each([1, 2, 3])('a grading with seed %i reaches every stated limit, and exceeds none', async (seed) => {
    const plans = planRuns(await loadGrader(findPackageRoot(), task), seed).map(({ plan }) => plan)
    const reached = task.limits.map(({ quantity }) => ({
      quantity,
      amount: findMax(plans.map(measures[quantity])),
    }))
    expect(reached).toEqual(task.limits)
    // A run that ends before its deadline reaches the limit without judging it.
    const unjudged = plans.filter((plan) => {
      const recoveries = [
        ...listFaults(plan, 'partition').map(({ to }) => to),
        ...listFaults(plan, 'crash').map(({ restartAt = 0 }) => restartAt),
      ]
      return plan.limit && plan.until < findMax(recoveries) + (plan.expects?.convergeWithinMs ?? 0)
    })
    expect(unjudged.map(({ scenario }) => scenario)).toEqual([])
  })
})
