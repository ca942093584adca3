import type { Scenario } from '#checks'
import {
  broadcastRequest,
  buildScriptPlan,
  broadcastObserver as observe,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Value } from '#trace'
import { divergedBeforeHeal } from './scenarios/coverage-goals.ts'
import {
  buildMeshPlan,
  contract,
  healRequest,
  partitionGroups,
  partitionRequest,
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

/** Numbers too large to confuse with other message fields, followed by the first one as a string. */
function randomValues(rng: Rng, count: number): Value[] {
  const values = randomDistinctValues(rng, count - 1).map((value) => value + 1_000_000)
  return [...values, String(values[0])]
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
    seeds: 2,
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
    seeds: 2,
    coverageGoals: [divergedBeforeHeal],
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
    name: 'deaf-and-mute',
    title: "One node blocks all the others, which aren't notified.",
    seeds: 2,
    coverageGoals: [divergedBeforeHeal],
    plan(rng) {
      const [isolated = '', ...others] = toShuffled(rng, nodes)
      const values = randomValues(rng, 8)
      const from = randInt(rng, 1000, 1999)
      const partitionedWrites = values
        .slice(1)
        .map((value, index) =>
          broadcastRequest(
            from + 50 + index * randInt(rng, 100, 300),
            index % 2 === 0 ? isolated : pickRandom(rng, others),
            value,
          ),
        )
      return buildMeshPlan([
        broadcastRequest(100, pickRandom(rng, nodes), values[0] as Value),
        partitionRequest(from, isolated, toShuffled(rng, others)),
        ...partitionedWrites,
        ...pollStatus(from + 20, isolated, 20, 150),
        ...requestAllStatuses(from + 2000),
        healRequest(from + 4000, isolated),
        ...pollStatus(from + 4001, isolated, 3, 700),
        ...readAllNodes(from + 7200, nodes),
        ...requestAllStatuses(from + 7200),
      ])
    },
  },
  {
    name: 'replaced',
    title:
      'One node is split from the other four, then the groups change without a heal. Empty lists and heals end the partition.',
    seeds: 2,
    coverageGoals: [divergedBeforeHeal],
    plan(rng) {
      const [a = '', b = '', ...others] = toShuffled(rng, nodes)
      const values = randomValues(rng, 10)
      const first = randInt(rng, 1000, 1999)
      const second = first + 1200
      const third = second + 4200
      const write = (at: number, node: string, index: number) =>
        broadcastRequest(at, node, values[index] as Value)
      return buildMeshPlan([
        write(100, pickRandom(rng, nodes), 0),
        ...partitionGroups(jitter(rng, first), [a], [b, ...others]),
        write(first + 150, a, 1),
        write(first + 250, b, 2),
        write(first + 400, pickRandom(rng, others), 3),
        ...requestAllStatuses(first + 600),
        ...partitionGroups(jitter(rng, second), [a, b], others),
        write(second + 100, a, 4),
        write(second + 200, pickRandom(rng, others), 5),
        write(second + 300, b, 6),
        write(second + 400, pickRandom(rng, others), 7),
        ...requestAllStatuses(second + 50),
        ...requestAllStatuses(second + 1000),
        ...readAllNodes(second + 4000, nodes),
        ...nodes.map((node, index) => {
          const at = jitter(rng, third)()
          return index % 2 === 0 ? partitionRequest(at, node, []) : healRequest(at, node)
        }),
        write(third - 50, a, 8),
        write(third + 50, pickRandom(rng, others), 9),
        ...requestAllStatuses(third + 40),
        ...requestAllStatuses(third + 1500),
        ...readAllNodes(third + 3200, nodes),
        ...requestAllStatuses(third + 3200),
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
]
