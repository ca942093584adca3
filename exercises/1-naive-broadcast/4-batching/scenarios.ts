import type { CoverageGoal, Scenario, ScriptStep } from '#checks'
import {
  type BroadcastWorkloadRequest,
  broadcastContract,
  broadcastStep,
  buildBroadcastPlan,
  drawLogUniform,
  drawRequestBursts,
  edgeCaseScript,
  edgeCaseValues,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  lineTopology,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readStep,
  starTopology,
} from '#scenarios'
import type { Contract, Latency, Plan, PlanDraft, PlannedOperation, Topology } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { type BatchLimits, defaultLimits } from './checks/batch-limits.ts'

export const contract: Contract = {
  ...broadcastContract,
  configure: { max_batch: 'integer', max_delay_ms: 'integer' },
}

/** Accepts a reply at exactly 1 s. */
const clientTimeoutMs = 1001
/** How long a run continues after its last request. Must exceed the client timeout. */
const lingerMs = 1500
const settleMs = 1000
const latency: Latency = { kind: 'uniform', min: 5, max: 20 }
/** Stops message storms. Flooding 200 values takes 3,200 messages, or 4,000 with echoes. */
const caps = { messages: 20_000 }

const customLimits: BatchLimits = { maxBatch: 3, maxDelayMs: 100 }

export const script: ScriptStep[] = [
  readStep([]),
  { request: configureBody(customLimits), expect: { type: 'configure_ok' } },
  ...edgeCaseScript,
  // Neither a duplicate nor a reconfiguration should change the stored values.
  broadcastStep(1),
  { request: configureBody(defaultLimits), expect: { type: 'configure_ok' } },
  readStep(edgeCaseValues),
  readStep(edgeCaseValues),
]

const batchingGoal: CoverageGoal = {
  name: 'a node receives a second value before it must flush the first',
  isMet({ index }) {
    const lastAt = new Map<string, number>()
    return index.operations.some(({ node, request, invokedAt }) => {
      if (request.type !== 'broadcast') return false
      const previousAt = lastAt.get(node)
      lastAt.set(node, invokedAt)
      return previousAt !== undefined && invokedAt < previousAt + defaultLimits.maxDelayMs
    })
  },
}

const singleNode = singleNodeScenario(script, contract, { caps })

export const scenarios: Scenario[] = [
  {
    ...singleNode,
    plan(rng, seed) {
      const plan = singleNode.plan(rng, seed)
      return { ...plan, operations: plan.operations.map(withTimeout) }
    },
  },
  {
    name: 'complete-5',
    title: 'A full mesh of five nodes; 200 values in one second, at random nodes.',
    seeds: 3,
    plan: (rng) => buildSteadyPlan(rng, fullMeshTopology(5)),
    coverageGoals: [batchingGoal],
  },
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; 200 values in one second, at random nodes.',
    seeds: 1,
    plan: (rng) => buildSteadyPlan(rng, lineTopology(5)),
    coverageGoals: [batchingGoal],
  },
  {
    name: 'single-value',
    title: 'A full mesh of three nodes; a single value.',
    seeds: 2,
    plan: (rng) => buildBurstPlan(rng, fullMeshTopology(3), 1),
  },
  {
    name: 'steady-drip',
    title: 'Five nodes in a line; one receives eight values less than 50 ms apart.',
    seeds: 3,
    plan(rng) {
      const node = pickRandom(rng, nodeIds(5))
      let at = 100
      const requests = randomDistinctValues(rng, 8).map((message): BroadcastWorkloadRequest => {
        at += randInt(rng, 25, 45)
        return { at, node, message }
      })
      return buildPlan(lineTopology(5), requests)
    },
    coverageGoals: [batchingGoal],
  },
  {
    name: 'burst-of-10',
    title: 'A full mesh of five nodes; one receives a single burst of 10 values.',
    seeds: 2,
    plan: (rng) => buildBurstPlan(rng, fullMeshTopology(5), 10),
  },
  {
    name: 'configured',
    title:
      'Five nodes in a line with different limits; eight values at one end and one at the other. Then all nodes get new limits, and a burst fills a batch.',
    seeds: 3,
    plan: buildConfiguredPlan,
  },
  {
    name: 'same-value-twice',
    title: 'Five nodes in a line; the same value is broadcast twice at one node, and once at another.',
    seeds: 2,
    plan(rng) {
      const [message = 0] = randomDistinctValues(rng, 1)
      return buildPlan(lineTopology(5), [
        { at: 100, node: 'n2', message },
        { at: 100 + randInt(rng, 1, 40), node: 'n2', message },
        { at: 100 + randInt(rng, 1, 40), node: 'n4', message },
      ])
    },
  },
  {
    name: 'crash-after-ack',
    title: 'A full mesh of five nodes; one crashes 1 ms after receiving a value.',
    seeds: 1,
    plan(rng) {
      const [message = 0] = randomDistinctValues(rng, 1)
      const node = pickRandom(rng, nodeIds(5))
      return buildCrashPlan(5, [{ at: 100, node, message }], 101)
    },
  },
  generatedScenario({
    seeds: 6,
    faultModel: { nodes: { min: 2, max: 5 }, latency, startMs: { min: 200, max: 400 }, maxPhases: 1 },
    workload: buildRandomPlan,
  }),
  generatedScenario({
    name: 'generated-crash',
    seeds: 3,
    // The stream outlasts the 1 s reply deadline, so any correct program acknowledges values before the crash.
    faultModel: {
      nodes: { min: 3, max: 5 },
      latency,
      startMs: { min: 1250, max: 1349 },
      maxPhases: 1,
      crashes: { maxCount: 1 },
    },
    workload(rng, { nodes, phases: [phase] }) {
      const node = nodes.find((id) => !phase?.liveNodes.includes(id)) ?? 'n1'
      const at = phase?.from ?? 0
      const values = randomDistinctValues(rng, Math.ceil((at - 100) / 10))
      return buildCrashPlan(
        nodes.length,
        values.map((message, index) => ({ at: 100 + 10 * index, node, message })),
        at,
      )
    },
  }),
]

/** Bursts and trickles at several nodes at once. In half of the runs, each node has its own limits. */
function buildRandomPlan(rng: Rng, schedule: FaultSchedule): PlanDraft {
  const { nodes } = schedule
  const drawLimits = () => ({
    maxBatch: randInt(rng, 1, 12),
    maxDelayMs: drawLogUniform(rng, { min: 10, max: 500 }),
  })
  const configure =
    rng() < 0.5 ? [] : nodes.map((node, index) => configureAt(50, node, adminClientId(index), drawLimits()))
  const writes = drawRequestBursts(rng, schedule).flatMap(({ at, nodes }) =>
    nodes.flatMap((node) => {
      const everyMs = pickRandom(rng, [0, 0, 3, 30])
      const length = drawLogUniform(rng, { min: 1, max: 24 })
      return Array.from({ length }, (_, index) => ({ at: 100 + at + everyMs * index, node }))
    }),
  )
  const values = randomDistinctValues(rng, writes.length)
  const requests = writes
    .sort((a, b) => a.at - b.at)
    .map((write, index) => ({ ...write, message: values[index] as number }))
  const topology = pickRandom(rng, [lineTopology, starTopology, fullMeshTopology])(nodes.length)
  return buildPlan(topology, requests, { configure })
}

function buildPlan(
  topology: Topology,
  requests: BroadcastWorkloadRequest[],
  { configure = [], ...overrides }: { configure?: PlannedOperation[] } & Partial<Plan> = {},
): PlanDraft {
  const until = Math.max(...requests.map(({ at }) => at)) + settleMs + lingerMs
  const plan = buildBroadcastPlan(topology, requests, {
    settleMs,
    until,
    latency,
    contract,
    caps,
    ...overrides,
  })
  return { ...plan, operations: [...configure, ...plan.operations].map(withTimeout) }
}

function withTimeout(operation: PlannedOperation): PlannedOperation {
  return { ...operation, timeoutMs: clientTimeoutMs }
}

/** A value every 5 ms for a second. */
function buildSteadyPlan(rng: Rng, topology: Topology): PlanDraft {
  const nodes = Object.keys(topology)
  const requests = randomDistinctValues(rng, 200).map(
    (message, index): BroadcastWorkloadRequest => ({
      at: 100 + 5 * index,
      node: pickRandom(rng, nodes),
      message,
    }),
  )
  return buildPlan(topology, requests)
}

function buildBurstPlan(rng: Rng, topology: Topology, size: number): PlanDraft {
  const node = pickRandom(rng, Object.keys(topology))
  const requests = randomDistinctValues(rng, size).map(
    (message): BroadcastWorkloadRequest => ({ at: 100, node, message }),
  )
  return buildPlan(topology, requests)
}

/** Starts with per-node limits below the defaults, then gives all nodes the same limits above the defaults. */
function buildConfiguredPlan(rng: Rng): PlanDraft {
  const topology = lineTopology(5)
  const nodes = Object.keys(topology)
  const highLimits: BatchLimits = { maxBatch: randInt(rng, 12, 16), maxDelayMs: randInt(rng, 80, 200) }
  const initialConfig = nodes.map((node, index) =>
    configureAt(50, node, adminClientId(index), {
      maxBatch: randInt(rng, 2, 5),
      maxDelayMs: randInt(rng, 10, 40),
    }),
  )
  const laterConfig = nodes.map((node, index) => configureAt(1000, node, adminClientId(index), highLimits))
  const values = randomDistinctValues(rng, 9 + highLimits.maxBatch + 1)
  const requests = values.map((message, index): BroadcastWorkloadRequest => {
    if (index < 8) return { at: 200, node: 'n1', message }
    if (index === 8) return { at: 230, node: 'n5', message }
    return { at: index < 9 + highLimits.maxBatch ? 1200 : 2000, node: 'n2', message }
  })
  return buildPlan(topology, requests, { configure: [...initialConfig, ...laterConfig] })
}

/**
 * The node stays down. The run ends before an RPC sent at the crash can time out, because crash tolerance is optional
 * and an unhandled timeout would fail the program.
 */
function buildCrashPlan(size: number, requests: BroadcastWorkloadRequest[], at: number): PlanDraft {
  const [{ node } = { node: '' }] = requests
  const plan = buildPlan(fullMeshTopology(size), requests, { faults: [{ kind: 'crash', node, at }] })
  const until = at + 900
  return { ...plan, until, operations: plan.operations.filter((operation) => operation.at < at) }
}

/** A client ID that no broadcast uses. */
function adminClientId(index: number): string {
  return `c${901 + index}`
}

function configureBody({ maxBatch, maxDelayMs }: BatchLimits) {
  return { type: 'configure', max_batch: maxBatch, max_delay_ms: maxDelayMs }
}

function configureAt(at: number, node: string, client: string, limits: BatchLimits): PlannedOperation {
  return { at, client, node, body: configureBody(limits) }
}
