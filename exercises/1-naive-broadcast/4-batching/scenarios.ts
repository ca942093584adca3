import type { CoverageGoal, Scenario, ScriptStep } from '#checks'
import {
  edgeCaseValues as awkward,
  type BroadcastWorkloadRequest,
  broadcastContract,
  broadcastStep,
  buildBroadcastPlan,
  edgeCaseScript,
  fullMeshTopology,
  lineTopology,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readStep,
} from '#scenarios'
import type { Contract, Latency, Plan, PlanDraft, PlannedOperation, Topology } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { defaultLimits, type Limits } from './checks/batch-limits.ts'

export const contract: Contract = {
  ...broadcastContract,
  configure: { max_batch: 'integer', max_delay_ms: 'integer' },
}

/** How long a client waits for its answer: a second, the last moment of it included. */
const patienceMs = 1001
/** How long a run goes on after its last request: until the last client has given up, and a little longer. */
const lingerMs = 1500
const settleMs = 1000
const latency: Latency = { kind: 'uniform', min: 5, max: 20 }
/** Flooding the 200 values one by one takes 3,200 messages and, with every echo, 4,000; a storm is cut off above that. */
const caps = { messages: 20_000 }

const configured: Limits = { maxBatch: 3, maxDelayMs: 100 }

export const script: ScriptStep[] = [
  readStep([]),
  { request: configureBody(configured), expect: { type: 'configure_ok' } },
  ...edgeCaseScript,
  // Neither the same value again nor other limits change what is known.
  broadcastStep(1),
  { request: configureBody(defaultLimits), expect: { type: 'configure_ok' } },
  readStep(awkward),
  readStep(awkward),
]

const alone = singleNodeScenario(script, contract, { caps })

export const scenarios: Scenario[] = [
  {
    ...alone,
    plan(random, seed) {
      const plan = alone.plan(random, seed)
      return { ...plan, operations: plan.operations.map(impatient) }
    },
  },
  {
    name: 'complete-5',
    title: 'Five nodes, everybody a neighbour of everybody; 200 values in one second, at random nodes.',
    seeds: 3,
    plan: (random) => steadyPlan(random, fullMeshTopology(5)),
    coverageGoals: [meetsCompany()],
  },
  {
    name: 'line-of-5',
    title: 'Five nodes in a line; 200 values in one second, at random nodes.',
    seeds: 2,
    plan: (random) => steadyPlan(random, lineTopology(5)),
    coverageGoals: [meetsCompany()],
  },
  {
    name: 'single-value',
    title: 'Three nodes, each a neighbour of the other two; one value, and then nothing more.',
    seeds: 2,
    plan: (random) => burstPlan(random, fullMeshTopology(3), 1),
  },
  {
    name: 'steady-drip',
    title:
      'Five nodes in a line; one of them gets eight values, each before the one before has waited 50 ms.',
    seeds: 3,
    plan(random) {
      const node = pickRandom(random, Object.keys(lineTopology(5)))
      let at = 100
      const requests = randomDistinctValues(random, 8).map((message): BroadcastWorkloadRequest => {
        at += randInt(random, 25, 45)
        return { at, node, message }
      })
      return batchingPlan(lineTopology(5), requests)
    },
    coverageGoals: [meetsCompany()],
  },
  ...[9, 10, 11].map(
    (size): Scenario => ({
      name: `burst-of-${size}`,
      title: `Five nodes, everybody a neighbour of everybody; ${size} values at once at one of them, and then nothing more.`,
      seeds: 2,
      plan: (random) => burstPlan(random, fullMeshTopology(5), size),
    }),
  ),
  {
    name: 'configured',
    title:
      'Five nodes in a line, each configured with limits of its own; eight values at once at one end, one at the other. Then other limits for all, and a burst that fills a batch.',
    seeds: 3,
    plan: configuredPlan,
  },
  {
    name: 'same-value-twice',
    title: 'Five nodes in a line; the same value is broadcast twice at one node, and once at another.',
    seeds: 2,
    plan(random) {
      const [message = 0] = randomDistinctValues(random, 1)
      const [first, ...later] = [
        { at: 100, node: 'n2', message },
        { at: 100 + randInt(random, 1, 40), node: 'n2', message },
        { at: 100 + randInt(random, 1, 40), node: 'n4', message },
      ]
      return batchingPlan(lineTopology(5), [first as BroadcastWorkloadRequest, ...later])
    },
  },
  {
    name: 'crash-after-ack',
    title: 'Five nodes, everybody a neighbour of everybody; a node crashes 1 ms after a value came to it.',
    seeds: 1,
    plan(random) {
      const [message = 0] = randomDistinctValues(random, 1)
      const node = pickRandom(random, Object.keys(fullMeshTopology(5)))
      return crashPlan([{ at: 100, node, message }], 101)
    },
  },
  {
    name: 'crash-in-stream',
    title:
      'Five nodes, everybody a neighbour of everybody; a node gets a value every 10 ms, and crashes in the middle of it.',
    seeds: 3,
    plan(random) {
      const node = pickRandom(random, Object.keys(fullMeshTopology(5)))
      const at = 1250 + randInt(random, 0, 99)
      const count = Math.floor((at - 100) / 10) + 1
      const requests = randomDistinctValues(random, count).map(
        (message, index): BroadcastWorkloadRequest => ({ at: 100 + 10 * index, node, message }),
      )
      return crashPlan(requests, at + 1)
    },
    coverageGoals: [
      {
        name: 'the node acknowledged values before it crashed',
        // Every right program does: the first values came more than the second before that it may take.
        isMet: ({ index }) => index.operations.some(({ reply }) => reply?.body.type === 'broadcast_ok'),
      },
    ],
  },
]

/** The broadcast workload with clients that wait a second, preceded by what `configure` asks for. */
function batchingPlan(
  topology: Topology,
  requests: BroadcastWorkloadRequest[],
  { configure = [], ...more }: { configure?: PlannedOperation[] } & Partial<Plan> = {},
): PlanDraft {
  const until = Math.max(...requests.map(({ at }) => at)) + settleMs + lingerMs
  const plan = buildBroadcastPlan(topology, requests, {
    settleMs,
    until,
    latency,
    contract,
    caps,
    ...more,
  })
  return { ...plan, operations: [...configure, ...plan.operations].map(impatient) }
}

function impatient(operation: PlannedOperation): PlannedOperation {
  return { ...operation, timeoutMs: patienceMs }
}

/** A value every 5 ms for a second. */
function steadyPlan(random: Rng, topology: Topology): PlanDraft {
  const nodes = Object.keys(topology)
  const requests = randomDistinctValues(random, 200).map(
    (message, index): BroadcastWorkloadRequest => ({
      at: 100 + 5 * index,
      node: pickRandom(random, nodes),
      message,
    }),
  )
  return batchingPlan(topology, requests)
}

function burstPlan(random: Rng, topology: Topology, size: number): PlanDraft {
  const node = pickRandom(random, Object.keys(topology))
  const requests = randomDistinctValues(random, size).map(
    (message): BroadcastWorkloadRequest => ({ at: 100, node, message }),
  )
  return batchingPlan(topology, requests)
}

/** First every node has limits of its own, below the usual ones; then all have the same, above them. */
function configuredPlan(random: Rng): PlanDraft {
  const topology = lineTopology(5)
  const nodes = Object.keys(topology)
  const high: Limits = { maxBatch: randInt(random, 12, 16), maxDelayMs: randInt(random, 80, 200) }
  const own = nodes.map((node, index) =>
    configureAt(50, node, admin(index), {
      maxBatch: randInt(random, 2, 5),
      maxDelayMs: randInt(random, 10, 40),
    }),
  )
  const same = nodes.map((node, index) => configureAt(1000, node, admin(index), high))
  const values = randomDistinctValues(random, 9 + high.maxBatch + 1)
  const requests = values.map((message, index): BroadcastWorkloadRequest => {
    if (index < 8) return { at: 200, node: 'n1', message }
    if (index === 8) return { at: 230, node: 'n5', message }
    return { at: index < 9 + high.maxBatch ? 1200 : 2000, node: 'n2', message }
  })
  return batchingPlan(topology, requests, { configure: [...own, ...same] })
}

/**
 * The node stays down. The run ends before a request to it, sent as late as the crash, would time out: a program
 * that reckons with no fault must not be ended by one that no required check is about.
 */
function crashPlan(requests: BroadcastWorkloadRequest[], at: number): PlanDraft {
  const [{ node } = { node: '' }] = requests
  const plan = batchingPlan(fullMeshTopology(5), requests, { faults: [{ kind: 'crash', node, at }] })
  const until = at + 900
  return { ...plan, until, operations: plan.operations.filter((operation) => operation.at < at) }
}

/** A client that no broadcast uses. */
function admin(index: number): string {
  return `c${901 + index}`
}

function configureBody({ maxBatch, maxDelayMs }: Limits) {
  return { type: 'configure', max_batch: maxBatch, max_delay_ms: maxDelayMs }
}

function configureAt(at: number, node: string, client: string, limits: Limits): PlannedOperation {
  return { at, client, node, body: configureBody(limits) }
}

/** Two values come to one node while the first may still wait. */
function meetsCompany(): CoverageGoal {
  return {
    name: 'a node gets a second value before the first must leave',
    isMet({ index }) {
      const lastAt = new Map<string, number>()
      return index.operations.some(({ node, request, invokedAt }) => {
        if (request.type !== 'broadcast') return false
        const before = lastAt.get(node)
        lastAt.set(node, invokedAt)
        return before !== undefined && invokedAt < before + defaultLimits.maxDelayMs
      })
    },
  }
}
