import {
  type CoverageGoal,
  findPartitions,
  lastHealTime,
  type Run,
  type Scenario,
  type ScriptStep,
} from '#checks'
import {
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  configureRequest,
  nodeIds,
  partitionOneWay,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  readStep,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Body, Fault, Plan, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { contract, loss, withinMs } from './bounds.ts'

/** The largest honest run takes some 4,000 messages. */
const caps = { messages: 15_000 }

const syncTells = (newCount: number) => (answer: Body) => {
  const { type, new_count, messages, ...rest } = answer
  const [extra] = Object.keys(rest)
  if (type !== 'gossip_sync_ok') return 'expected a "gossip_sync_ok"'
  if (extra !== undefined) return `the field "${extra}" is not documented`
  if (messages !== undefined && !Array.isArray(messages)) return '"messages" is no list'
  return new_count === newCount ? undefined : `expected new_count ${newCount}`
}

const sync = (messages: (number | string)[], newCount: number): ScriptStep => ({
  request: { type: 'gossip_sync', messages },
  expect: syncTells(newCount),
})
/** What it sent is judged by the run. */
const round = (peers: number): ScriptStep => ({
  request: { type: 'gossip_round' },
  expect: ({ peers_contacted }) =>
    peers_contacted === peers ? undefined : `expected peers_contacted ${peers}`,
})
const configure = (fanout: number, intervalMs: number): ScriptStep => ({
  request: { type: 'configure', fanout, gossip_interval_ms: intervalMs },
  expect: { type: 'configure_ok' },
})
const known = [7, '7', '', 0, 8, 9, '__proto__', 10]

/** With n1, which has two peers. All values come from here, so n1 knows neither more nor less. */
export const script: ScriptStep[] = [
  readStep([]),
  round(2),
  configure(1, 300),
  round(1),
  sync([7, '7', '', 0], 4),
  sync([7, '7', '', 0, 8], 1),
  sync([], 0),
  sync([9, 9], 1),
  sync(['__proto__'], 1),
  broadcastStep(10),
  sync([10], 0),
  round(1),
  configure(9, 200),
  round(2),
  broadcastStep(10),
  readStep(known),
]

const comesLater: CoverageGoal = {
  name: 'a node starts when all values are known to the others',
  isMet({ trace, index }) {
    const restart = trace.events.find((event) => event.kind === 'start' && event.again)
    return [...index.replicaState.values()].every(({ learned }) =>
      [...learned.values()].every(
        ({ at, node }) => restart?.kind === 'start' && (at < restart.at || node === restart.node),
      ),
    )
  },
}

/** Nobody could tell anybody: what spreads after that, spreads by itself. */
const heldBack: CoverageGoal = {
  name: 'when the cut ends every value is on one node alone',
  isMet(run: Run) {
    const healedAt = lastHealTime(findPartitions(run)) ?? 0
    return [...run.index.replicaState.values()].every(
      ({ learned }) => [...learned.values()].filter(({ at }) => at < healedAt).length <= 1,
    )
  },
}

/** Values at random among these nodes, one in each tenth of a second or so. */
function values(random: Rng, nodes: string[], count: number, from: number): TimedRequest[] {
  return randomDistinctValues(random, count).map((message, index) =>
    broadcastRequest(from + 150 * index + randInt(random, 0, 99), pickRandom(random, nodes), message),
  )
}

/** Rounds to be made at random nodes, one in each fifth of a second. */
function rounds(random: Rng, nodes: string[], count: number, from: number): TimedRequest[] {
  return Array.from({ length: count }, (_, index) => ({
    at: from + 200 * index + randInt(random, 0, 199),
    node: pickRandom(random, nodes),
    body: { type: 'gossip_round' },
  }))
}

/** Each node is cut off from all others. */
function everyoneAlone(nodes: string[], from: number, to: number): Fault {
  const links = nodes.flatMap((node) =>
    partitionOneWay(
      [node],
      nodes.filter((other) => other !== node),
    ),
  )
  return { kind: 'partition', name: 'everybody alone', from, to, links }
}

type Story = { requests: TimedRequest[]; lastAt: number; settleMs: number; lingerMs?: number } & Partial<Plan>

function planOf(nodes: string[], { requests, lastAt, settleMs, lingerMs = 2500, ...more }: Story): PlanDraft {
  const readAt = lastAt + settleMs + 20
  return buildPeriodicPlan(nodes, [...requests, ...readAllNodes(readAt, nodes)], {
    contract,
    caps,
    until: readAt + lingerMs,
    ...more,
  })
}

const lossy = (name: string, size: number, title: string): Scenario => ({
  name,
  title,
  seeds: 2,
  plan(random) {
    const nodes = nodeIds(size)
    return planOf(nodes, {
      requests: [...values(random, nodes, 5, 300), ...rounds(random, nodes, 12, 1000)],
      lastAt: 1000,
      settleMs: withinMs({ nodes: size, loss }),
      loss,
    })
  },
  coverageGoals: [messageLossGoal],
})

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'A client talks to one of three nodes.',
    seeds: 1,
    plan() {
      const requests = script.map(({ request }) => ({ at: 0, node: 'n1', body: request }))
      const plan = buildPeriodicPlan(nodeIds(3), requests, {
        ...{ contract, caps, until: 9000 },
        latency: { kind: 'constant', ms: 10 },
      })
      return { ...plan, operations: plan.operations.map((operation) => ({ ...operation, client: 'c1' })) }
    },
  },
  lossy('lossy-2', 2, 'Two nodes, also asked for rounds; three in ten messages between them are lost.'),
  lossy(
    'lossy-25',
    25,
    'Twenty-five nodes, also asked for rounds; three in ten messages between them are lost.',
  ),
  {
    name: 'timer-alone',
    title: 'Five nodes. While clients hand in values, every message between nodes is dropped, for a second.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(5)
      return planOf(nodes, {
        requests: values(random, nodes, 4, 350),
        lastAt: 1301,
        settleMs: withinMs({ nodes: nodes.length, loss: 0 }),
        faults: [everyoneAlone(nodes, 251, 1301)],
      })
    },
    coverageGoals: [heldBack],
  },
  {
    name: 'late-join',
    title: 'Nine nodes, of which one starts four seconds after the others and gets no value of its own.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(9)
      const [late = '', ...early] = toShuffled(random, nodes)
      return planOf(nodes, {
        requests: values(random, early, 4, 300),
        lastAt: 4500,
        settleMs: withinMs({ nodes: nodes.length, loss: 0 }),
        faults: [{ kind: 'crash', node: late, at: 1, restartAt: 4500 }],
      })
    },
    coverageGoals: [comesLater],
  },
  {
    name: 'reconfigured',
    title: 'Six nodes that soon know all; then clients change fanouts and intervals, and ask for rounds.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(6)
      const [a = '', b = '', c = '', d = '', e = ''] = toShuffled(random, nodes)
      const soon = () => randInt(random, 0, 199)
      const ask = (at: number, node: string): TimedRequest => ({ at, node, body: { type: 'gossip_round' } })
      return planOf(nodes, {
        requests: [
          ...values(random, nodes, 2, 300),
          configureRequest(50, e, 2, 500),
          ...[4100, 4700, 5300].map((at) => ask(at + soon(), a)),
          configureRequest(4000 + soon(), b, 3, 100),
          configureRequest(4000 + soon(), c, 1, 1000),
          configureRequest(4000 + soon(), d, 2, 200),
          configureRequest(4600 + soon(), d, 2, 200),
          ask(6500 + soon(), c),
          configureRequest(8000 + soon(), c, 3, 100),
          configureRequest(8000 + soon(), b, 4, 700),
          configureRequest(8000 + soon(), e, 9, 200),
        ],
        lastAt: 8200,
        settleMs: 3000,
        lingerMs: 3000,
      })
    },
  },
  {
    name: 'one-active',
    title: 'Five nodes, of which four are told to make a round a minute. Only the fifth goes on as before.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(5)
      const [, ...quiet] = toShuffled(random, nodes)
      return planOf(nodes, {
        requests: [
          ...quiet.map((node, index) => configureRequest(11 + index, node, 2, 60_000)),
          ...values(random, quiet, 4, 350),
        ],
        lastAt: 1301,
        settleMs: withinMs({ nodes: nodes.length, active: 1 }),
        faults: [everyoneAlone(nodes, 251, 1301)],
        lingerMs: 500,
      })
    },
    coverageGoals: [heldBack],
  },
]
