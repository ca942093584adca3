import type { ReplySchemas, Run, Scenario, ScriptStep } from '#checks'
import {
  edgeCaseValues as awkward,
  broadcastRequest,
  broadcastStep,
  buildPeriodicPlan,
  edgeCaseScript,
  fullMeshTopology,
  nodeIds,
  pickRandom,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  readStep,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Contract, PlanDraft } from '#trace'
import { singleNodeScenario } from '../../shared-scenarios.ts'
import { sizeOf, wavesOf } from './checks/waves.ts'

export const contract: Contract = {
  configure: { fanout: 'integer' },
  broadcast: { message: 'value' },
  read: {},
  gossip_stats: {},
}

export const answers: ReplySchemas = {
  configure: { type: 'configure_ok', fields: [] },
  broadcast: { type: 'broadcast_ok', fields: [] },
  read: { type: 'read_ok', fields: ['messages'] },
  gossip_stats: { type: 'gossip_stats_ok', fields: ['received', 'forwarded', 'duplicates'] },
}

/** How long a node may keep a value before its wave leaves. */
export const withinMs = 50
/** The longest way through 25 nodes, with 20 ms and the longest wait at each, takes less. */
const quietMs = 2000

const noStats = { type: 'gossip_stats_ok', received: 0, forwarded: 0, duplicates: 0 }

export const script: ScriptStep[] = [
  readStep([]),
  { request: { type: 'gossip_stats' }, expect: noStats },
  ...edgeCaseScript,
  { request: { type: 'configure', fanout: 3 }, expect: { type: 'configure_ok' } },
  // The same value again changes nothing.
  broadcastStep(1),
  broadcastStep(7),
  readStep([...awkward, 7]),
  // There is nobody to send to, and what clients say is no gossip.
  { request: { type: 'gossip_stats' }, expect: noStats },
  { request: { type: 'gossip_stats' }, expect: noStats },
]

/** Requests to nodes that are all each other's peers, and when all is quiet every node is asked what it knows. */
function wavePlan(size: number, requests: TimedRequest[]): PlanDraft {
  const nodes = nodeIds(size)
  const finalAt = Math.max(...requests.map(({ at }) => at)) + quietMs
  const final = nodes.flatMap((node): TimedRequest[] => [
    { at: finalAt, node, body: { type: 'read' } },
    { at: finalAt, node, body: { type: 'gossip_stats' } },
    { at: finalAt + 100, node, body: { type: 'gossip_stats' } },
  ])
  return buildPeriodicPlan(nodes, [...requests, ...final], {
    topology: fullMeshTopology(size),
    until: finalAt + 6000,
    contract,
    caps: { messages: 5000 },
  })
}

function configure(at: number, node: string, fanout: number): TimedRequest {
  return { at, node, body: { type: 'configure', fanout } }
}

function hears(
  run: Run,
  isSo: (size: number, wave: { fanout: number; from: string | undefined }) => boolean,
) {
  return wavesOf(run).waves.some((wave) => isSo(sizeOf(run, wave), wave))
}

// A program that stops where there are too few peers has to have met enough of them first: hence this order.
export const scenarios: Scenario[] = [
  {
    name: 'few-peers',
    title: 'Three nodes, told a fanout of 1, then 2, then 3, then 10: there are never more than two peers.',
    seeds: 3,
    plan(random) {
      const nodes = nodeIds(3)
      const values = randomDistinctValues(random, 12)
      const requests = [1, 2, 3, 10].flatMap((fanout, phase) => [
        ...nodes.map((node) => configure(100 + 3000 * phase, node, fanout)),
        ...values
          .slice(3 * phase, 3 * phase + 3)
          .map((message, index) =>
            broadcastRequest(300 + 3000 * phase + 200 * index, pickRandom(random, nodes), message),
          ),
        { at: 2900 + 3000 * phase, node: pickRandom(random, nodes), body: { type: 'gossip_stats' } },
      ])
      return wavePlan(3, requests)
    },
    coverageGoals: [
      {
        name: 'a node has fewer peers left to tell than its fanout says',
        isMet: (run) => hears(run, (size, { fanout, from }) => size < fanout && from !== undefined),
      },
    ],
  },
  singleNodeScenario(script, contract),
  {
    name: 'pair',
    title: 'Two nodes and the default fanout: whoever is told has nobody left to tell.',
    seeds: 1,
    plan(random) {
      const requests = randomBroadcasts(random, ['n1', 'n2'], { count: 4, from: 100, everyMs: 200 })
      return wavePlan(2, requests)
    },
  },
  {
    name: 'five-nodes',
    title: 'Five nodes and the default fanout; many values, and some that are broadcast once more.',
    seeds: 2,
    plan(random) {
      const nodes = nodeIds(5)
      const values = [...toShuffled(random, awkward), ...randomDistinctValues(random, 70)]
      const requests = values.map((message, index) =>
        broadcastRequest(100 + 100 * index, pickRandom(random, nodes), message),
      )
      const again = values.slice(0, 20).flatMap((message, index) => [
        // At the same moment at another node, or much later, when it has gone round.
        broadcastRequest(100 + 100 * index + (index % 2) * 1500, pickRandom(random, nodes), message),
      ])
      return wavePlan(5, [...requests, ...again])
    },
    coverageGoals: [
      {
        name: 'a client broadcasts a value that the node knows',
        isMet: ({ index }) =>
          index.operations.some(({ request, node, sent }) => {
            const known = index.replicaState.get(JSON.stringify(request.message))?.learned.get(node)
            return request.type === 'broadcast' && known !== undefined && known.id < sent.event.id
          }),
      },
    ],
  },
  {
    name: 'ten-nodes',
    title: 'Ten nodes, each with a fanout of its own, which changes.',
    seeds: 3,
    plan(random) {
      const nodes = nodeIds(10)
      const values = randomDistinctValues(random, 16)
      const phase = (from: number, some: number[]) => [
        ...nodes.map((node) => configure(from, node, randInt(random, 1, 4))),
        ...some.map((message, index) =>
          broadcastRequest(from + 100 + 50 * index, pickRandom(random, nodes), message),
        ),
      ]
      return wavePlan(10, [...phase(100, values.slice(0, 8)), ...phase(4000, values.slice(8))])
    },
    coverageGoals: [
      {
        name: 'a node is told a value that it knows',
        isMet: ({ index }) =>
          index.serverMessages.length >
          [...index.replicaState.values()].reduce((n, k) => n + k.learned.size, 0),
      },
    ],
  },
  {
    name: 'many-waves',
    title: 'Twenty-five nodes and the default fanout; two thousand values, each a wave of its own.',
    seeds: 1,
    plan(random) {
      const nodes = nodeIds(25)
      const requests = randomBroadcasts(random, nodes, { count: 2000, from: 100, everyMs: 10 })
      // Nobody is asked after every step here: it would cost more than the waves.
      const { observe: _, ...plan } = wavePlan(25, requests)
      return { ...plan, caps: { messages: 200_000, events: 800_000 } }
    },
    coverageGoals: [
      {
        name: 'a wave dies out before it has reached everybody',
        isMet: (run) => wavesOf(run).waves.length < 2000 * 25,
      },
    ],
  },
]
