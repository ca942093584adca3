import { activePartitionAt, type CoverageGoal, findPartitions, type Run, type Scenario } from '#checks'
import {
  buildPeriodicPlan,
  buildScriptPlan,
  isolateNode,
  nodeIds,
  partitionInHalf,
  pickRandom,
  type Rng,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Body, Fault, Json, ObserverConfig, Plan, PlanDraft } from '#trace'
import { inFlightWritesScenario } from '../../shared-scenarios.ts'
import { contract, convergeWithinMs, faults, maxMessages, reportType, requestTypes, sizes } from './bounds.ts'
import { edgeCases, script } from './scenarios/script.ts'
import { buildStoreLoad, requestFromEachNode } from './scenarios/store-load.ts'

const { writeType, readType } = requestTypes
const keys = ['k1', 'k2', 'k3', 'k4']

/** Partitions start while the load is running and heal when it ends. */
const load = { from: 300, to: 2500 }
const partitionWindow = { from: 700, to: 2500 }
const deadline = load.to + convergeWithinMs

function observeKeys(observedKeys: string[]): ObserverConfig {
  return { request: { type: readType }, reply: `${readType}_ok`, field: 'value', keys: observedKeys }
}

function buildPlan(nodes: string[], operations: TimedRequest[], overrides: Partial<Plan>): PlanDraft {
  return buildPeriodicPlan(nodes, operations, {
    until: deadline + 300,
    observe: observeKeys(keys),
    contract,
    caps: { messages: maxMessages, events: 8 * maxMessages, bytes: 400 * maxMessages },
    ...overrides,
  })
}

/** Pairs of different types or shapes. For most of them, both `a < b` and `a > b` are false. */
const incomparablePairs: [Json, Json][] = [
  [{ a: 1 }, { b: 2 }],
  [7, 'x'],
  [null, 'null'],
  [[1, 2], { 0: 1 }],
]

/**
 * Two nodes write in the same millisecond, and one overwrites its value before any gossip arrives. A store that keeps
 * siblings and returns the highest or lowest may then revert to a value it had replaced.
 */
const races = [1, 2, 3].flatMap((round) => [
  { key: `race high ${round}`, values: [`${round} m`, `${round} z`, `${round} a`] as const },
  { key: `race low ${round}`, values: [`${round} m`, `${round} a`, `${round} z`] as const },
])
const racesStartAt = 1810
const raceIntervalMs = 30

function buildEdgeCasePlan(rng: Rng): PlanDraft {
  const nodes = nodeIds(3)
  const [first, second, third] = toShuffled(rng, nodes) as [string, string, string]
  const requestAt = (at: number, node: string, body: Body): TimedRequest => ({ at, node, body })
  const writeBody = (key: string, value: Json) => ({ type: writeType, key, value })
  const requestReports = (ms: number) => nodes.map((node) => requestAt(ms, node, { type: reportType }))
  const tiedWrites = [
    requestAt(2000, first, writeBody('tie', 'one')),
    requestAt(2000, second, writeBody('tie', 'other')),
    requestAt(2000, first, writeBody('twice', 'first')),
    requestAt(2000, first, writeBody('twice', 'second')),
    requestAt(2000, second, writeBody('three-way tie', 2)),
    requestAt(2000, first, writeBody('three-way tie', 1)),
    requestAt(2000, third, writeBody('three-way tie', 10)),
    ...incomparablePairs.flatMap(([a, b], index) => [
      requestAt(2000, first, writeBody(`tie ${index}`, a)),
      requestAt(2000, third, writeBody(`tie ${index}`, b)),
    ]),
  ]
  const racingWrites = races.flatMap(({ key, values: [a, b, replacement] }, index) => {
    const [nodeA, nodeB] = toShuffled(rng, nodes) as [string, string]
    const from = racesStartAt + index * raceIntervalMs
    return [
      requestAt(from, nodeA, writeBody(key, a)),
      requestAt(from, nodeB, writeBody(key, b)),
      requestAt(from + 3, nodeB, writeBody(key, replacement)),
    ]
  })
  const operations = [
    ...requestReports(20),
    ...edgeCases.map(({ key, value }, index) =>
      requestAt(500 + 100 * index, pickRandom(rng, [first, second]), writeBody(key, value)),
    ),
    requestAt(600, first, writeBody('later', 4001)),
    requestAt(1700, second, writeBody('later', 4002)),
    ...requestReports(1801),
    ...racingWrites,
    ...tiedWrites,
    ...requestReports(2000),
    ...requestReports(2013),
    ...requestReports(2000 + convergeWithinMs + 100),
    ...edgeCases.map(({ key }) => requestAt(2000 + convergeWithinMs + 100, third, { type: readType, key })),
    requestAt(2000 + convergeWithinMs + 100, third, { type: readType, key: 'never written' }),
  ]
  const observedKeys = [
    ...new Set([
      ...edgeCases.map(({ key }) => key),
      ...['later', 'tie', 'twice', 'three-way tie', 'never written'],
      ...incomparablePairs.map((_, index) => `tie ${index}`),
      ...races.map(({ key }) => key),
    ]),
  ]
  return buildPlan(nodes, operations, {
    observe: observeKeys(observedKeys),
    until: 2000 + convergeWithinMs + 300,
  })
}

type FaultKind = (typeof faults)[number]

function buildLoadPlan(rng: Rng, size: number, fault: FaultKind): PlanDraft {
  const nodes = nodeIds(size)
  const operations = [
    ...requestFromEachNode(rng, nodes, { type: reportType }, { from: 1, to: load.from }),
    ...buildStoreLoad(rng, nodes, {
      writeType,
      readType,
      keys,
      writes: 10 + size,
      reads: 20 + 4 * size,
      ...load,
    }),
    ...requestFromEachNode(rng, nodes, { type: reportType }, load),
    ...requestFromEachNode(rng, nodes, { type: reportType }, { from: load.from, to: load.to + 1000 }),
    ...nodes.map((node) => ({ at: deadline + 100, node, body: { type: reportType } })),
    ...nodes.map((node) => ({
      at: deadline + 100,
      node,
      body: { type: readType, key: pickRandom(rng, keys) },
    })),
  ]
  switch (fault) {
    case 'normal':
      return buildPlan(nodes, operations, {})
    case 'loss':
      return buildPlan(nodes, operations, { loss: 0.1 })
    case 'partition': {
      const order = toShuffled(rng, nodes)
      const isolated = order.at(-1) ?? ''
      const partition: Fault =
        size === 10
          ? {
              kind: 'partition',
              name: 'one isolated',
              ...partitionWindow,
              links: isolateNode(nodes, isolated),
            }
          : { kind: 'partition', name: 'two halves', ...partitionWindow, links: partitionInHalf(order) }
      return buildPlan(nodes, operations, { faults: [partition] })
    }
  }
}

function getScenarioName(size: number, fault: FaultKind): string {
  return fault === 'normal' ? `replicas-${size}` : `replicas-${size}-${fault}`
}

const partitionedWriteGoal: CoverageGoal = {
  name: 'a write is acknowledged during a partition',
  isMet: (run: Run) => {
    const partitions = findPartitions(run)
    return run.index.operations.some(
      ({ request, reply }) =>
        request.type === writeType &&
        reply !== undefined &&
        activePartitionAt(partitions, reply.at) !== undefined,
    )
  },
}

const faultDescriptions: { [fault in FaultKind]: string } = {
  normal: 'no faults',
  loss: '10% message loss',
  partition: 'a 1.8 s partition',
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'A single node handles a sequence of requests.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract }),
  },
  {
    name: 'tricky',
    title: 'Three replicas with edge-case keys and values, and several writes in the same millisecond.',
    seeds: 1,
    plan: buildEdgeCasePlan,
  },
  inFlightWritesScenario(({ nodes, writes, keys, lastAt }) => {
    const operations = writes.map(({ at, node, key, value }) => ({
      at,
      node,
      body: { type: writeType, key, value },
    }))
    return buildPlan(nodes, operations, {
      observe: observeKeys(keys),
      until: lastAt + convergeWithinMs + 300,
    })
  }),
  ...sizes.flatMap((size) =>
    faults.map(
      (fault): Scenario => ({
        name: getScenarioName(size, fault),
        title: `${size} replicas handle writes and reads with ${faultDescriptions[fault]}.`,
        seeds: 1,
        plan: (rng) => buildLoadPlan(rng, size, fault),
        coverageGoals: fault === 'partition' ? [partitionedWriteGoal] : [],
      }),
    ),
  ),
]

/** The benchmark's nine runs, grouped by fault. */
export const measuredRuns = faults.flatMap((fault) =>
  sizes.map((replicas) => ({ scenario: getScenarioName(replicas, fault), replicas, fault })),
)
