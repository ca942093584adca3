import type { Scenario } from '#checks'
import {
  type BroadcastWorkloadRequest,
  broadcastContract,
  buildBroadcastPlan,
  buildStorageScript,
  fullMeshTopology,
  gridTopology,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  ringTopology,
  toShuffled,
} from '#scenarios'
import type { Latency, PlanDraft, Topology } from '#trace'
import { messageLossGoal, singleNodeScenario } from '../../shared-scenarios.ts'

/** The values must be everywhere so long after the last one. */
export const withinMs = 5000
/** And so long after it all may be known to be known: the network is then watched for the star. */
export const quietAfterMs = 10_000
export const quietForMs = 5000

export const script = buildStorageScript(1)

const latency: Latency = { kind: 'uniform', min: 5, max: 20 }
/** The rate that the task allows. Answers are free. */
export const rate = { most: 18, windowMs: 1000 }
/** Cuts off a storm. At the full rate, with every forward answered, 25 nodes stay below it. */
const caps = { messages: 30_000 }
const shared = { latency, caps, settleMs: withinMs }
const loss = 0.2
/** A value's JSON, and as much again for what a program puts around it. */
const bytesPerValue = 16

/** Values at random nodes, about five a second or as told; the last comes 20 ms after the one before, at the same node. */
function spread(
  random: Rng,
  nodes: string[],
  values: (number | string)[],
  from: number,
  everyMs = 200,
): BroadcastWorkloadRequest[] {
  const requests = values.map(
    (message, index): BroadcastWorkloadRequest => ({
      at: from + everyMs * index + randInt(random, 1, 99),
      node: pickRandom(random, nodes),
      message,
    }),
  )
  const [before, last] = requests.slice(-2)
  if (before !== undefined && last !== undefined)
    Object.assign(last, { at: before.at + 20, node: before.node })
  return requests
}

export const scenarios: Scenario[] = [
  singleNodeScenario(script, broadcastContract, { caps }),
  {
    name: 'pair',
    title: 'Two nodes, and a fifth of all messages lost; twelve values.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(2)
      const requests = spread(random, Object.keys(topology), randomDistinctValues(random, 12), 300)
      return buildBroadcastPlan(topology, requests, { ...shared, loss })
    },
  },
  {
    name: 'complete-5',
    title:
      'Five nodes, everybody a neighbour of everybody, and a fifth of all messages lost; two values in a row.',
    seeds: 4,
    plan(random) {
      const topology = fullMeshTopology(5)
      const requests = spread(random, Object.keys(topology), randomDistinctValues(random, 2), 300)
      return buildBroadcastPlan(topology, requests, { ...shared, loss })
    },
  },
  {
    name: 'grid-5x5',
    title: 'Twenty-five nodes in a square grid, and a fifth of all messages lost.',
    seeds: 3,
    plan(random) {
      const topology = gridTopology(5)
      const values = randomDistinctValues(random, 6)
      const [last = 0, ...others] = values
      const lastAt = 4301
      const requests = [
        ...spread(random, Object.keys(topology), others, 300),
        // The slowest right program draws two neighbours every 200 ms, and needs three messages for a hop: what I know,
        // what I lack, here it is. With a value from one node it would miss the five seconds once in 20,000 times and
        // more; so the last value of all comes in at every corner, and the others have three seconds more.
        ...['n1', 'n5', 'n21', 'n25'].map((node) => ({ at: lastAt, node, message: last })),
      ]
      const until = lastAt + quietAfterMs + quietForMs + 1
      return buildBroadcastPlan(topology, requests, { ...shared, loss, until })
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'complete-25',
    title: 'Twenty-five nodes, everybody a neighbour of everybody, and a fifth of all messages lost.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(25)
      const [first = 0, ...numbers] = randomDistinctValues(random, 3)
      const values = [...numbers, first, String(first), '', '__proto__']
      const requests = spread(random, Object.keys(topology), toShuffled(random, values), 300)
      const until = 1600 + quietAfterMs + quietForMs
      return buildBroadcastPlan(topology, requests, { ...shared, loss, until })
    },
    coverageGoals: [messageLossGoal],
  },
  {
    name: 'crashed-5',
    title: 'Twenty-five nodes, everybody a neighbour of everybody; five of them crash and stay down.',
    seeds: 2,
    plan(random) {
      const topology = fullMeshTopology(25)
      const nodes = toShuffled(random, Object.keys(topology))
      const [dead, alive] = [nodes.slice(0, 5), nodes.slice(5)]
      const values = randomDistinctValues(random, 6)
      const requests = [
        ...spread(random, nodes, values.slice(0, 4), 300),
        ...spread(random, alive, values.slice(4), 2600),
      ]
      const faults = dead.map((node) => ({ kind: 'crash' as const, node, at: 2550 }))
      const plan = buildBroadcastPlan(topology, requests, { ...shared, faults })
      // Nobody reads what is down.
      const operations = plan.operations.filter(({ at, node }) => at < 2550 || !dead.includes(node))
      return { ...plan, operations }
    },
    coverageGoals: [
      {
        name: 'a node that crashes has learned something before',
        isMet({ trace }) {
          const crashed = new Set(
            trace.plan.faults.map((fault) => (fault.kind === 'crash' ? fault.node : '')),
          )
          return trace.events.some((event) => event.kind === 'learn' && crashed.has(event.node))
        },
      },
    ],
  },
  {
    name: 'restart',
    title: 'Nine nodes in a square grid; when all is settled one crashes and comes back with nothing.',
    seeds: 3,
    plan(random) {
      const topology = gridTopology(3)
      const nodes = Object.keys(topology)
      const node = pickRandom(random, nodes)
      // So many that it is not enough to repeat the newest few to the one that has lost them all.
      const [own = 0, ...others] = randomDistinctValues(random, 40)
      const requests = [{ at: 251, node, message: own }, ...spread(random, nodes, others, 300, 100)]
      const restartAt = 9801
      const until = restartAt + quietAfterMs + quietForMs
      return buildBroadcastPlan(topology, requests, {
        ...shared,
        settleMs: restartAt + withinMs,
        faults: [{ kind: 'crash', node, at: restartAt - 500, restartAt }],
        until,
      })
    },
    coverageGoals: [
      {
        name: 'the node that restarts has known something before',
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
    name: 'steady-load',
    title: 'Fifty nodes, everybody a neighbour of everybody; ten values a second for twelve seconds.',
    seeds: 1,
    plan: (random) => steadyLoad(random, fullMeshTopology(50), 12),
  },
  {
    name: 'few-neighbours',
    title: 'Twenty-five nodes with eight neighbours each; ten values a second for ten seconds.',
    seeds: 1,
    plan: (random) => steadyLoad(random, ringTopology(25, 4), 10),
  },
]

/**
 * Under it every neighbour always lacks something, so all are drawn from. Of many neighbours a careless shuffle favours
 * some a little, which takes many forwards to show; of few, a draw that is off by one place slights one of them a lot.
 */
function steadyLoad(random: Rng, topology: Topology, seconds: number): PlanDraft {
  const nodes = Object.keys(topology)
  const requests = randomDistinctValues(random, 10 * seconds).map((message, index) => ({
    at: 301 + 100 * index,
    node: pickRandom(random, nodes),
    message,
  }))
  const plan = buildBroadcastPlan(topology, requests, shared)
  // Room for the full rate, with every forward answered and all values in every message.
  const messages = Math.max(
    caps.messages,
    2 * nodes.length * rate.most * Math.ceil(plan.until / rate.windowMs + 1),
  )
  return { ...plan, caps: { messages, bytes: messages * requests.length * bytesPerValue } }
}
