import type { Scenario, ScriptStep } from '#checks'
import {
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  configureRequest,
  generatedScenario,
  nodeIds,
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
import { drawBroadcasts } from '../generated-broadcasts.ts'
import { contract, getDeadlineMs, loss, recoveryMs } from './bounds.ts'

/** A correct program sends at most about 4,000 messages. */
const caps = { messages: 15_000 }

const expectNewCount = (newCount: number) => (reply: Body) => {
  const { type, new_count, messages, ...rest } = reply
  const [extra] = Object.keys(rest)
  if (type !== 'gossip_sync_ok') return 'expected a "gossip_sync_ok"'
  if (extra !== undefined) return `the field "${extra}" is not documented`
  if (messages !== undefined && !Array.isArray(messages)) return '"messages" is not an array'
  return new_count === newCount ? undefined : `expected new_count ${newCount}`
}

const sync = (messages: (number | string)[], newCount: number): ScriptStep => ({
  request: { type: 'gossip_sync', messages },
  expect: expectNewCount(newCount),
})
/** `checkRoundReplies` verifies the messages that the round sends. */
const round = (peers: number): ScriptStep => ({
  request: { type: 'gossip_round' },
  expect: ({ peers_contacted }) =>
    peers_contacted === peers ? undefined : `expected peers_contacted ${peers}`,
})
const configure = (fanout: number, intervalMs: number): ScriptStep => ({
  request: { type: 'configure', fanout, gossip_interval_ms: intervalMs },
  expect: { type: 'configure_ok' },
})
const finalValues = [7, '7', '', 0, 8, 9, '__proto__', 10]

/** Runs against n1, which has two peers. The script is the only source of values, so n1's state is predictable. */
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
  readStep(finalValues),
]

/** Broadcasts to random nodes, about 150 ms apart. */
function scheduleBroadcasts(rng: Rng, nodes: string[], count: number, from: number): TimedRequest[] {
  return randomDistinctValues(rng, count).map((message, index) =>
    broadcastRequest(from + 150 * index + randInt(rng, 0, 99), pickRandom(rng, nodes), message),
  )
}

function roundRequest(at: number, node: string): TimedRequest {
  return { at, node, body: { type: 'gossip_round' } }
}

/** `gossip_round` requests to random nodes, about 200 ms apart. */
function scheduleRounds(rng: Rng, nodes: string[], count: number, from: number): TimedRequest[] {
  return Array.from({ length: count }, (_, index) =>
    roundRequest(from + 200 * index + randInt(rng, 0, 199), pickRandom(rng, nodes)),
  )
}

function isolateAllNodes(nodes: string[], from: number, to: number): Fault {
  return { kind: 'partition', name: 'all isolated', from, to, links: [{ from: nodes, to: nodes }] }
}

type PlanOptions = Partial<Plan> & {
  requests: TimedRequest[]
  lastAt: number
  settleMs: number
  lingerMs?: number
}

function buildPlan(
  nodes: string[],
  { requests, lastAt, settleMs, lingerMs = 2500, ...planOverrides }: PlanOptions,
): PlanDraft {
  const readAt = lastAt + settleMs + 20
  return buildPeriodicPlan(nodes, [...requests, ...readAllNodes(readAt, nodes)], {
    contract,
    caps,
    until: readAt + lingerMs,
    ...planOverrides,
  })
}

const lossyScenario = (name: string, size: number, title: string): Scenario => ({
  name,
  title,
  seeds: 1,
  plan(rng) {
    const nodes = nodeIds(size)
    return buildPlan(nodes, {
      requests: [...scheduleBroadcasts(rng, nodes, 5, 300), ...scheduleRounds(rng, nodes, 12, 1000)],
      lastAt: 1000,
      settleMs: getDeadlineMs({ nodes: size, loss }),
      loss,
    })
  },
  coverageGoals: [messageLossGoal],
})

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'A client sends scripted requests to one of three nodes.',
    seeds: 1,
    plan() {
      const requests = script.map(({ request }) => ({ at: 0, node: 'n1', body: request }))
      const plan = buildPeriodicPlan(nodeIds(3), requests, {
        contract,
        caps,
        until: 9000,
        latency: { kind: 'constant', ms: 10 },
      })
      return { ...plan, operations: plan.operations.map((operation) => ({ ...operation, client: 'c1' })) }
    },
  },
  lossyScenario('lossy-2', 2, 'Two nodes with 30% message loss. Clients also request rounds.'),
  lossyScenario('lossy-25', 25, 'Twenty-five nodes with 30% message loss. Clients also request rounds.'),
  {
    name: 'timer-alone',
    title: 'Five nodes, all isolated for one second while clients broadcast values.',
    seeds: 1,
    plan(rng) {
      const nodes = nodeIds(5)
      return buildPlan(nodes, {
        requests: scheduleBroadcasts(rng, nodes, 4, 350),
        lastAt: 1301,
        settleMs: getDeadlineMs({ nodes: nodes.length, loss: 0 }),
        faults: [isolateAllNodes(nodes, 251, 1301)],
      })
    },
  },
  {
    name: 'late-join',
    title: 'Nine nodes. One starts four seconds late and gets no values from clients.',
    seeds: 1,
    plan(rng) {
      const nodes = nodeIds(9)
      const [lateNode = '', ...initialNodes] = toShuffled(rng, nodes)
      return buildPlan(nodes, {
        requests: scheduleBroadcasts(rng, initialNodes, 4, 300),
        lastAt: 4500,
        settleMs: getDeadlineMs({ nodes: nodes.length, loss: 0 }),
        faults: [{ kind: 'crash', node: lateNode, at: 1, restartAt: 4500 }],
      })
    },
  },
  {
    name: 'reconfigured',
    title: 'Six nodes converge. Then clients change fanouts and intervals, and request rounds.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(6)
      const [a = '', b = '', c = '', d = '', e = ''] = toShuffled(rng, nodes)
      const jitter = () => randInt(rng, 0, 199)
      return buildPlan(nodes, {
        requests: [
          ...scheduleBroadcasts(rng, nodes, 2, 300),
          configureRequest(50, e, 2, 500),
          ...[4100, 4700, 5300].map((at) => roundRequest(at + jitter(), a)),
          configureRequest(4000 + jitter(), b, 3, 100),
          configureRequest(4000 + jitter(), c, 1, 1000),
          configureRequest(4000 + jitter(), d, 2, 200),
          configureRequest(4600 + jitter(), d, 2, 200),
          roundRequest(6500 + jitter(), c),
          configureRequest(8000 + jitter(), c, 3, 100),
          configureRequest(8000 + jitter(), b, 4, 700),
          configureRequest(8000 + jitter(), e, 9, 200),
        ],
        lastAt: 8200,
        settleMs: 3000,
        lingerMs: 3000,
      })
    },
  },
  {
    name: 'one-active',
    title: 'Five nodes. Four are slowed to one round per minute, and the fifth keeps its interval.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const [, ...slowNodes] = toShuffled(rng, nodes)
      return buildPlan(nodes, {
        requests: [
          ...slowNodes.map((node, index) => configureRequest(11 + index, node, 2, 60_000)),
          ...scheduleBroadcasts(rng, slowNodes, 4, 350),
        ],
        lastAt: 1301,
        settleMs: getDeadlineMs({ nodes: nodes.length, active: 1 }),
        faults: [isolateAllNodes(nodes, 251, 1301)],
        lingerMs: 500,
      })
    },
  },
  generatedScenario({
    seeds: 6,
    faultModel: {
      nodes: { min: 2, max: 6 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 50, max: 2000 },
      maxPhases: 2,
      partitions: { durationMs: { min: 200, max: 60_000 } },
      loss,
    },
    workload(rng, schedule) {
      const { nodes, endsAt } = schedule
      const requests = [
        ...drawBroadcasts(rng, schedule, ['__proto__', '', 0]),
        ...scheduleRounds(rng, nodes, 3, randInt(rng, 0, endsAt)),
      ]
      return buildPlan(nodes, {
        requests,
        lastAt: endsAt,
        calmAt: endsAt,
        settleMs: recoveryMs,
        lingerMs: 100,
      })
    },
  }),
]
