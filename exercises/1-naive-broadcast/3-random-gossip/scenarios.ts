import {
  checkNoLostValues,
  findNodesMissingValue,
  formatList,
  type Problem,
  pluralize,
  type Scenario,
} from '#checks'
import {
  type BroadcastWorkloadRequest,
  broadcastWorkload,
  buildBroadcastPlan,
  drawRequestBursts,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  ringTopology,
} from '#scenarios'
import { type Latency, type PlanDraft, type PlannedOperation, type Topology, valueKey } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { quietAfterMs, quietForMs } from './checks/idle-traffic.ts'

/** Measured from the last broadcast. */
export const convergenceMs = 5000
/** The scenarios that last long enough to measure idle traffic. */
export const idleScenarios = ['grid-5x5', 'complete-25', 'restart']

const latency: Latency = { kind: 'uniform', min: 5, max: 20 }
/** The per-node limit. Replies don't count. */
export const forwardRateLimit = { maxForwards: 18, windowMs: 1000 }
/** Stops message storms. 25 nodes at the maximum rate stay below this, even if every forward gets a reply. */
const caps = { messages: 30_000 }
const planDefaults = { latency, caps, settleMs: convergenceMs }
const loss = 0.2
const faultModel = { latency, loss, startMs: { min: 3000, max: 9000 }, gapMs: { min: 300, max: 8000 } }

/** Broadcasts at random nodes about every `everyMs`. The last two go to the same node, 20 ms apart. */
function buildBroadcasts(
  rng: Rng,
  nodes: string[],
  values: number[],
  from: number,
  everyMs = 200,
): BroadcastWorkloadRequest[] {
  const requests = values.map(
    (message, index): BroadcastWorkloadRequest => ({
      at: from + everyMs * index + randInt(rng, 1, 99),
      node: pickRandom(rng, nodes),
      message,
    }),
  )
  const [previous, last] = requests.slice(-2)
  if (previous !== undefined && last !== undefined)
    Object.assign(last, { at: previous.at + 20, node: previous.node })
  return requests
}

function buildLossyPlan(rng: Rng, topology: Topology, valueCount: number): PlanDraft {
  const requests = buildBroadcasts(rng, Object.keys(topology), randomDistinctValues(rng, valueCount), 300)
  return buildBroadcastPlan(topology, requests, { ...planDefaults, loss })
}

export const scenarios: Scenario[] = [
  {
    name: 'pair',
    title: 'Two nodes with 20% message loss; 12 values.',
    seeds: 2,
    plan: (rng) => buildLossyPlan(rng, fullMeshTopology(2), 12),
  },
  {
    name: 'complete-5',
    title: 'A full mesh of five nodes with 20% message loss; two values in quick succession.',
    seeds: 4,
    plan: (rng) => buildLossyPlan(rng, fullMeshTopology(5), 2),
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid with 20% message loss.',
    seeds: 3,
    plan(rng) {
      const topology = gridTopology(5)
      const values = randomDistinctValues(rng, 6)
      const [last = 0, ...others] = values
      const lastAt = 4301
      const requests = [
        ...buildBroadcasts(rng, Object.keys(topology), others, 300),
        // The slowest correct program picks two peers every 200 ms and needs three messages per hop (digest, request,
        // values). From a single origin, it would miss the deadline about once in 20,000 runs. So the last value starts
        // at all four corners, and the others get an extra 3 s.
        ...['n1', 'n5', 'n21', 'n25'].map((node) => ({ at: lastAt, node, message: last })),
      ]
      const until = lastAt + quietAfterMs + quietForMs + 1
      return buildBroadcastPlan(topology, requests, { ...planDefaults, loss, until })
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'complete-25',
    title: 'A full mesh of 25 nodes with 20% message loss.',
    seeds: 2,
    plan(rng) {
      const topology = fullMeshTopology(25)
      const requests = buildBroadcasts(rng, Object.keys(topology), randomDistinctValues(rng, 7), 300)
      const until = 1600 + quietAfterMs + quietForMs
      return buildBroadcastPlan(topology, requests, { ...planDefaults, loss, until })
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'restart',
    title: 'A 3 × 3 grid; after convergence, one node crashes and restarts with no state.',
    seeds: 1,
    plan(rng) {
      const topology = gridTopology(3)
      const nodes = Object.keys(topology)
      const node = pickRandom(rng, nodes)
      // Enough values that resending only the most recent ones can't restore the restarted node.
      const [localValue = 0, ...others] = randomDistinctValues(rng, 40)
      const requests = [
        { at: 251, node, message: localValue },
        ...buildBroadcasts(rng, nodes, others, 300, 100),
      ]
      const restartAt = 9801
      const until = restartAt + quietAfterMs + quietForMs
      return buildBroadcastPlan(topology, requests, {
        ...planDefaults,
        settleMs: restartAt + convergenceMs,
        faults: [{ kind: 'crash', node, at: restartAt - 500, restartAt }],
        until,
      })
    },
    coverageGoals: [
      {
        name: 'the restarted node had a value before it crashed',
        isMet({ trace }) {
          const crash = trace.events.find((event) => event.kind === 'crash')
          return trace.events.some(
            (event) => event.kind === 'learn' && event.node === crash?.node && event.id < crash.id,
          )
        },
      },
    ],
  },
  {
    // Nodes that all walk through their neighbors in the same order can't cover 99 of them in time.
    name: 'complete-100',
    title: 'A full mesh of 100 nodes; one value.',
    seeds: 1,
    plan(rng) {
      const topology = fullMeshTopology(100)
      const requests = buildBroadcasts(rng, Object.keys(topology), randomDistinctValues(rng, 1), 900)
      return buildBroadcastPlan(topology, requests, { ...planDefaults, until: 1500 + convergenceMs })
    },
  },
  generatedScenario({
    name: 'generated-crashes',
    seeds: 2,
    faultModel: { ...faultModel, nodes: { min: 6, max: 12 }, crashes: { maxCount: 3 } },
    workload: (rng, schedule) => buildCrashPlan(rng, schedule, fullMeshTopology),
  }),
  generatedScenario({
    name: 'generated-restarts',
    seeds: 5,
    // At least one node never crashes, and a ring stays connected while a node is down.
    faultModel: {
      ...faultModel,
      nodes: { min: 4, max: 7 },
      crashes: { maxCount: 3, downMs: { min: 500, max: 20_000 } },
    },
    workload: (rng, schedule) =>
      buildCrashPlan(rng, schedule, pickRandom(rng, [fullMeshTopology, ringTopology])),
  }),
]

/** Skips writes to a node in the 5 s before it crashes, because message loss could leave it with the only copy. */
function buildCrashPlan(
  rng: Rng,
  schedule: FaultSchedule,
  buildTopology: (size: number) => Topology,
): PlanDraft {
  const crashes = schedule.network.faults.filter((fault) => fault.kind === 'crash')
  const writes = [
    { at: 100, nodes: schedule.nodes },
    ...drawRequestBursts(rng, schedule),
    // A restarted node that numbers its values from zero again collides with its earlier values.
    ...crashes.flatMap(({ node, restartAt }) =>
      restartAt && rng() < 0.5 ? [{ at: restartAt + 50, nodes: [node] }] : [],
    ),
  ]
    .flatMap(({ at, nodes }) => nodes.slice(0, 5).map((node) => ({ at, node })))
    .filter(
      ({ at, node }) =>
        !crashes.some((crash) => crash.node === node && crash.at > at && crash.at < at + convergenceMs),
    )
    .sort((a, b) => a.at - b.at)
  const values = randomDistinctValues(rng, writes.length)
  const requests = writes.map((write, index) => ({ ...write, message: values[index] as number }))
  const plan = buildBroadcastPlan(buildTopology(schedule.nodes.length), requests, planDefaults)
  const isUp = ({ at, node }: PlannedOperation) =>
    !crashes.some((crash) => crash.node === node && crash.at <= at && crash.restartAt === undefined)
  return { ...plan, operations: plan.operations.filter(isUp) }
}

export const problem: Problem = {
  task: '1.2',
  name: 'Every value reaches every node, even if a message is lost',
  plan() {
    const topology = gridTopology(3)
    // Any tree has to reach the center through one of its neighbors.
    const deliveryDelays = Object.fromEntries((topology.n5 ?? []).map((neighbor) => [`${neighbor}>n5#1`, []]))
    return buildBroadcastPlan(topology, [{ at: 100, node: 'n1', message: 42 }], { deliveryDelays })
  },
  evaluate(run) {
    const finding = checkNoLostValues(run, broadcastWorkload)
    if (finding.kind !== 'fails') return finding
    const lost = run.index.serverMessages.filter(({ deliveries }) => deliveries.length === 0)
    const missing = findNodesMissingValue(run, valueKey(42))
    return {
      ...finding,
      message: `On a 3×3 grid, the network lost ${pluralize(lost.length, 'message')}, and ${formatList(missing, 8)} never got the value.`,
    }
  },
}
