import { format, type Problem } from '#checks'
import {
  broadcastDefaults,
  broadcastRequest,
  definePlans,
  drawRequestBursts,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  ringTopology,
  type Scenario,
} from '#scenarios'
import { checkNoLostValues, broadcastWorkload as workload } from '#sets'
import type { Topology } from '#trace'
import { messageLossGoal } from '../../shared/scenarios.ts'
import { convergenceMs, idleTraffic } from './checks.ts'

/** The scenarios that last long enough to measure idle traffic. */
export const idleScenarios = ['grid-5x5', 'mesh-25', 'restart']
const idleMs = idleTraffic.afterMs + idleTraffic.forMs

const loss = 0.2
const latency = { kind: 'uniform', min: 5, max: 20 } as const
const faultModel = { latency, loss, startMs: { min: 3000, max: 9000 }, gapMs: { min: 300, max: 8000 } }

/** Stops message storms. 25 nodes at the maximum rate stay below this, even if every forward gets a reply. */
const caps = { messages: 30_000 }
const plan = definePlans({ ...broadcastDefaults, latency, caps, settleMs: convergenceMs })

/** Broadcasts at random nodes about every `everyMs`. The last two go to the same node, 20 ms apart. */
function broadcasts(rng: Rng, nodes: string[], values: number[], { from = 300, everyMs = 200 } = {}) {
  const requests = values.map((value, index) =>
    broadcastRequest(from + everyMs * index + randInt(rng, 1, 99), pickRandom(rng, nodes), value),
  )
  const [previous, last] = requests.slice(-2)
  if (previous && last) Object.assign(last, { at: previous.at + 20, node: previous.node })
  return requests
}

function planLossyMesh(rng: Rng, size: number, valueCount: number) {
  const requests = broadcasts(rng, nodeIds(size), randomDistinctValues(rng, valueCount))
  return plan({ topology: fullMeshTopology(size), requests, loss })
}

export const scenarios: Scenario[] = [
  {
    name: 'pair',
    title: 'Two nodes with 20% message loss; 12 values.',
    seeds: 2,
    plan: (rng) => planLossyMesh(rng, 2, 12),
  },
  {
    name: 'mesh-5',
    title: 'A full mesh of five nodes with 20% message loss; two values in quick succession.',
    seeds: 4,
    plan: (rng) => planLossyMesh(rng, 5, 2),
  },
  {
    name: 'grid-5x5',
    title: 'A 5 × 5 grid with 20% message loss.',
    seeds: 3,
    coverageGoals: [messageLossGoal],
    plan(rng) {
      const [last = 0, ...others] = randomDistinctValues(rng, 6)
      const lastAt = 4301
      const requests = [
        ...broadcasts(rng, nodeIds(25), others),
        // The slowest correct program picks two peers every 200 ms and needs three messages per hop (digest, request,
        // values). From a single origin, it would miss the deadline about once in 20,000 runs. So the last value starts
        // at all four corners, and the others get an extra 3 s.
        ...['n1', 'n5', 'n21', 'n25'].map((node) => broadcastRequest(lastAt, node, last)),
      ]
      return plan({ topology: gridTopology(5), requests, loss, until: lastAt + idleMs + 1 })
    },
  },
  {
    name: 'mesh-25',
    title: 'A full mesh of 25 nodes with 20% message loss.',
    seeds: 2,
    coverageGoals: [messageLossGoal],
    plan: (rng) => ({ ...planLossyMesh(rng, 25, 7), until: 1600 + idleMs }),
  },
  {
    name: 'restart',
    title: 'A 3 × 3 grid; after convergence, one node crashes and restarts with no state.',
    coverageGoals: [
      {
        name: 'the restarted node had a value before it crashed',
        isMet: (run) =>
          run.events('crash').some(({ node, id }) => run.replicas.valuesAt(node, { id: id - 1 }).length > 0),
      },
    ],
    plan(rng) {
      const node = pickRandom(rng, nodeIds(9))
      // Enough values that resending only the most recent ones can't restore the restarted node.
      const [local = 0, ...others] = randomDistinctValues(rng, 110)
      const restartAt = 9801
      return plan({
        topology: gridTopology(3),
        requests: [
          broadcastRequest(251, node, local),
          ...broadcasts(rng, nodeIds(9), others, { everyMs: 35 }),
        ],
        faults: [{ kind: 'crash', node, at: restartAt - 500, restartAt }],
        settleMs: restartAt + convergenceMs,
        until: restartAt + idleMs,
      })
    },
  },
  {
    name: 'after-idle',
    title: 'Three nodes in a ring; a burst at one node, and two more values after 30 s without writes.',
    plan(rng) {
      const requests = [
        ...randomBroadcasts(rng, ['n1'], { count: 20, from: 300, everyMs: 25 }),
        ...broadcasts(rng, nodeIds(3), randomDistinctValues(rng, 2), { from: 31_000 }),
      ]
      return plan({ topology: ringTopology(3), requests })
    },
  },
  {
    // Nodes that all walk through their neighbors in the same order can't cover 99 of them in time.
    name: 'mesh-100',
    title: 'A full mesh of 100 nodes; one value.',
    plan(rng) {
      const requests = broadcasts(rng, nodeIds(100), randomDistinctValues(rng, 1), { from: 900 })
      return plan({ topology: fullMeshTopology(100), requests, until: 1500 + convergenceMs })
    },
  },
  generatedScenario({
    name: 'generated-crashes',
    seeds: 2,
    faultModel: { ...faultModel, nodes: { min: 6, max: 12 }, crashes: { maxCount: 3 } },
    workload: (rng, schedule) => planCrashes(rng, schedule, fullMeshTopology),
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
      planCrashes(rng, schedule, pickRandom(rng, [fullMeshTopology, ringTopology])),
  }),
]

function planCrashes(rng: Rng, schedule: FaultSchedule, buildTopology: (size: number) => Topology) {
  const crashes = schedule.network.faults.filter((fault) => fault.kind === 'crash')
  // Message loss could leave a node that is about to crash with the only copy of a value.
  const crashesSoon = (node: string, at: number) =>
    crashes.some((crash) => crash.node === node && crash.at > at && crash.at < at + convergenceMs)
  const isDead = (node: string, at: number) =>
    crashes.some((crash) => crash.node === node && crash.at <= at && crash.restartAt === undefined)
  const bursts = [{ at: 100, nodes: schedule.nodes }, ...drawRequestBursts(rng, schedule)]
  // A restarted node that numbers its values from zero again collides with its earlier values.
  for (const { node, restartAt } of crashes)
    if (restartAt && rng() < 0.5) bursts.push({ at: restartAt + 50, nodes: [node] })
  const slots = bursts
    .flatMap(({ at, nodes }) => nodes.slice(0, 5).map((node) => ({ at, node })))
    .filter(({ at, node }) => !crashesSoon(node, at))
    .sort((a, b) => a.at - b.at)
  const values = randomDistinctValues(rng, slots.length)
  const requests = slots.map(({ at, node }, index) => broadcastRequest(at, node, values[index] as number))
  const draft = plan({ topology: buildTopology(schedule.nodes.length), requests })
  return { ...draft, operations: draft.operations.filter(({ at, node }) => !isDead(node, at)) }
}

export const problem: Problem = {
  task: '1.2',
  name: 'Every value reaches every node, even if a message is lost',
  plan() {
    const topology = gridTopology(3)
    // Any tree has to reach the center through one of its neighbors.
    const deliveryDelays = Object.fromEntries((topology.n5 ?? []).map((neighbor) => [`${neighbor}>n5#1`, []]))
    const requests = [broadcastRequest(100, 'n1', 42)]
    return definePlans(broadcastDefaults)({ topology, requests, deliveryDelays })
  },
  evaluate(run) {
    const finding = checkNoLostValues(run, workload)
    const lost = run.messages().filter(({ deliveries }) => deliveries.length === 0)
    const message = `On a 3×3 grid, the network lost ${format.count(lost.length, 'message')}, and ${format.list(run.replicas.nodesMissing(42), 8)} never got the value.`
    return finding.kind === 'fails' ? { ...finding, message } : finding
  },
}
