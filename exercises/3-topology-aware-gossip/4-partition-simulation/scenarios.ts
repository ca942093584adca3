import type { Scenario } from '#checks'
import {
  broadcastRequest,
  buildScriptPlan,
  broadcastObserver as observe,
  pickRandom,
  type Rng,
  randInt,
  readAllNodes,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Value } from '#trace'
import { generatedPartitions } from './scenarios/generated.ts'
import {
  buildMeshPlan,
  contract,
  healRequest,
  partitionGroups,
  partitionRequest,
  randomValues,
  statusRequest,
} from './scenarios/requests.ts'
import { script } from './scenarios/script.ts'

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5']

function requestAllStatuses(at: number): TimedRequest[] {
  return nodes.map((node) => statusRequest(at, node))
}

/** Returns a generator of times shortly after `at`, so that commands don't reach all nodes at once. */
function jitter(rng: Rng, at: number): () => number {
  return () => at + randInt(rng, 0, 30)
}

function pollStatus(from: number, node: string, times: number, everyMs: number): TimedRequest[] {
  return Array.from({ length: times }, (_, index) => statusRequest(from + index * everyMs, node))
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node receives "partition" and "heal" requests from a client.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract, observe }),
  },
  {
    name: 'one-blocks-one',
    title: "One node blocks a peer, which isn't notified and keeps sending.",
    seeds: 1,
    plan(rng) {
      const [node = '', peer = '', third = ''] = toShuffled(rng, nodes)
      const [first, probe, peerValue, localValue] = randomValues(rng, 4) as [Value, Value, Value, Value]
      // By now the first value has converged. The fractional offset avoids coinciding with a timer.
      const from = 4000 + randInt(rng, 0, 400) + 0.137
      return buildMeshPlan([
        ...requestAllStatuses(50),
        broadcastRequest(100, third, first),
        statusRequest(from - 1, node),
        partitionRequest(from, node, [peer]),
        statusRequest(from, node),
        broadcastRequest(from, node, probe),
        statusRequest(from, node),
        ...pollStatus(from + 20, node, 20, 50),
        broadcastRequest(from + 200, peer, peerValue),
        broadcastRequest(from + 500, node, localValue),
        statusRequest(from + 4000, node),
        healRequest(from + 4000, node),
        ...pollStatus(from + 4000, node, 4, 400),
        ...requestAllStatuses(from + 7200),
        ...readAllNodes(from + 7300, nodes),
      ])
    },
  },
  {
    name: 'two-groups',
    title: 'Groups of two and three nodes block each other, and both accept writes.',
    seeds: 1,
    plan(rng) {
      const shuffled = toShuffled(rng, nodes)
      const groups = [shuffled.slice(0, 2), shuffled.slice(2)]
      const values = randomValues(rng, 12)
      const from = randInt(rng, 1000, 1999)
      const healAt = from + 5000
      const partitionedWrites = values.slice(1, 10).map((value, index) => {
        const side = groups[index % 2] ?? nodes
        return broadcastRequest(from + 100 + index * randInt(rng, 60, 180), pickRandom(rng, side), value)
      })
      return buildMeshPlan([
        broadcastRequest(100, pickRandom(rng, nodes), values[0] as Value),
        ...requestAllStatuses(500),
        ...partitionGroups(jitter(rng, from), ...groups),
        ...partitionedWrites,
        ...requestAllStatuses(from + 60),
        ...requestAllStatuses(from + 900),
        ...readAllNodes(from + 2000, nodes),
        // Broadcast just before and just after the heal.
        broadcastRequest(healAt - 40, pickRandom(rng, groups[0] ?? nodes), values[10] as Value),
        ...requestAllStatuses(healAt - 1),
        ...nodes.map((node) => healRequest(jitter(rng, healAt)(), node)),
        broadcastRequest(healAt + 60, pickRandom(rng, nodes), values[11] as Value),
        ...requestAllStatuses(healAt + 50),
        ...requestAllStatuses(healAt + 1500),
        ...readAllNodes(healAt + 3200, nodes),
        ...requestAllStatuses(healAt + 3200),
      ])
    },
  },
  {
    name: 'under-way',
    title:
      'Slow links and frequently changing blocklists, so that blocks begin between a request and its reply.',
    seeds: 2,
    plan(rng) {
      const values = randomValues(rng, 16)
      const commands = nodes.flatMap((node) => {
        const others = nodes.filter((other) => other !== node)
        return Array.from({ length: 9 }, (_, index): TimedRequest[] => {
          const at = 600 + 600 * index + randInt(rng, 0, 500)
          const isHeal = rng() < 0.25
          const list = toShuffled(rng, others).slice(0, randInt(rng, 1, 3))
          return [
            isHeal ? healRequest(at, node) : partitionRequest(at, node, list),
            statusRequest(at + 60, node),
            statusRequest(at + 100, node),
          ]
        }).flat()
      })
      const healAt = 6600
      return buildMeshPlan(
        [
          ...requestAllStatuses(50),
          ...values.map((value, index) =>
            broadcastRequest(200 + 370 * index + randInt(rng, 0, 200), pickRandom(rng, nodes), value),
          ),
          ...commands,
          ...nodes.map((node) => healRequest(jitter(rng, healAt)(), node)),
          ...requestAllStatuses(healAt + 40),
          ...requestAllStatuses(healAt + 1500),
          ...readAllNodes(healAt + 3300, nodes),
          ...requestAllStatuses(healAt + 3300),
        ],
        { latency: { kind: 'uniform', min: 40, max: 120 } },
      )
    },
  },
  generatedPartitions,
]
