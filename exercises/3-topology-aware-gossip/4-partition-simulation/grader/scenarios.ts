import {
  basicRuns,
  broadcastObserver,
  broadcastRequest,
  type ClientRequest,
  createLimitRuns,
  definePlans,
  type FaultSchedule,
  fullMeshTopology,
  generatedScenario,
  nodeIds,
  type PlanSetup,
  pickInTurn,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readRequest,
  replaceShapes,
  type Scenario,
  type Swarm,
  toShuffled,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'
import { toBroadcastSetup } from '../../../shared/generated-broadcasts.ts'
import { lookalikeBroadcasts, midExchangeBroadcasts } from '../../../shared/scenarios.ts'
import { contract, convergeWithinMs } from './checks.ts'

const nodes = nodeIds(5)
const plan = definePlans({ contract, observe: broadcastObserver, lingerMs: 1000 })

/** Sorts the requests, so that clients are numbered in time order. */
export const planMesh = (size: number, requests: ClientRequest[], setup?: PlanSetup) =>
  plan({ topology: fullMeshTopology(size), requests: requests.toSorted((a, b) => a.at - b.at), ...setup })

export function partitionRequest(at: number, node: string, blocked: string[]): ClientRequest {
  return { at, node, body: { type: 'partition', blocked } }
}

export const healRequest = (at: number, node: string): ClientRequest => ({ at, node, body: { type: 'heal' } })

/** Keeps commands from reaching all nodes at once. */
const jitter = (rng: Rng) => randInt(rng, 0, 30)

const latency = { kind: 'uniform', min: 5, max: 120 } as const

/** Tells each node to block all its peers for the length of each partition. */
function toIsolationCommands(nodes: string[], faults: Fault[]): ClientRequest[] {
  const partitions = faults.filter((fault) => fault.kind === 'partition')
  return partitions.flatMap(({ from, to }) =>
    nodes.flatMap((node) => {
      const peers = nodes.filter((other) => other !== node)
      return [partitionRequest(from, node, peers), healRequest(to, node)]
    }),
  )
}

/** This task's network has no faults, so blocklists stand in for the partitions of a two-node plan. */
function replacePartitions({ nodes, operations, faults }: PlanDraft): PlanDraft {
  const requests = operations.map(({ at, node, body }) => ({ at, node, body }))
  return planMesh(nodes.length, [...requests, ...toIsolationCommands(nodes, faults)])
}

const lookalikes = lookalikeBroadcasts(convergeWithinMs, plan)

export const scenarios: Scenario[] = [
  {
    name: 'one-way-block',
    title: "One node blocks a peer, which isn't notified and keeps sending.",
    plan(rng) {
      const [node = '', peer = '', third = ''] = toShuffled(rng, nodes)
      const [first = 0, probe = 0, peerValue = 0, localValue = 0] = randomDistinctValues(rng, 4)
      // By now the first value has converged. The fractional offset avoids coinciding with a timer.
      const from = 4000 + randInt(rng, 0, 400) + 0.137
      const requests = [
        broadcastRequest(100, third, first),
        partitionRequest(from, node, [peer]),
        broadcastRequest(from, node, probe),
        broadcastRequest(from + 200, peer, peerValue),
        broadcastRequest(from + 500, node, localValue),
        healRequest(from + 4000, node),
      ]
      return planMesh(5, requests, { readAt: from + 7300 })
    },
  },
  {
    name: 'replaced-list',
    title: 'One of three nodes blocks the other two during 130 writes, and then gets an empty blocklist.',
    plan(rng) {
      const requests = [
        partitionRequest(500, 'n1', ['n2', 'n3']),
        // The backlogs overflow a small queue or message, whether or not the sender knows about the block.
        ...randomDistinctValues(rng, 130).map((value, i) => broadcastRequest(800, `n${1 + (i % 2)}`, value)),
        partitionRequest(2000, 'n1', []),
      ]
      return planMesh(3, requests, { readAt: 5200 })
    },
  },
  {
    name: 'two-groups',
    title: 'Groups of two and three nodes block each other, and both accept writes.',
    plan(rng) {
      const shuffled = toShuffled(rng, nodes)
      const left = shuffled.slice(0, 2)
      const right = shuffled.slice(2)
      const [first = 0, ...values] = randomDistinctValues(rng, 12)
      const [beforeHeal = 0, afterHeal = 0] = values.splice(-2)
      const from = randInt(rng, 1000, 1999)
      const healAt = from + 5000
      const requests = [
        ...values.map((value, index) => {
          const side = index % 2 === 0 ? left : right
          return broadcastRequest(from + 100 + index * randInt(rng, 60, 180), pickRandom(rng, side), value)
        }),
        broadcastRequest(100, pickRandom(rng, nodes), first),
        ...left.map((node) => partitionRequest(from + jitter(rng), node, right)),
        ...right.map((node) => partitionRequest(from + jitter(rng), node, left)),
        ...nodes.map((node) => readRequest(from + 2000, node)),
        broadcastRequest(healAt - 40, pickRandom(rng, left), beforeHeal),
        ...nodes.map((node) => healRequest(healAt + jitter(rng), node)),
        broadcastRequest(healAt + 60, pickRandom(rng, nodes), afterHeal),
      ]
      return planMesh(5, requests, { readAt: healAt + 3200 })
    },
  },
  {
    name: 'in-flight',
    title:
      'Slow links and frequently changing blocklists, so that blocks begin between a request and its reply.',
    seeds: 2,
    plan(rng) {
      const values = randomDistinctValues(rng, 16)
      const commands = nodes.flatMap((node) => {
        const peers = nodes.filter((other) => other !== node)
        return Array.from({ length: 9 }, (_, index) => {
          const at = 600 + 600 * index + randInt(rng, 0, 500)
          const isHeal = rng() < 0.25
          const blocked = toShuffled(rng, peers).slice(0, randInt(rng, 1, 3))
          return isHeal ? healRequest(at, node) : partitionRequest(at, node, blocked)
        })
      })
      const writes = values.map((value, index) =>
        broadcastRequest(200 + 370 * index + randInt(rng, 0, 200), pickRandom(rng, nodes), value),
      )
      const healAt = 6600
      const heals = nodes.map((node) => healRequest(healAt + jitter(rng), node))
      const requests = [...writes, ...commands, ...heals]
      return planMesh(5, requests, { latency: { kind: 'uniform', min: 40, max: 120 }, readAt: healAt + 3300 })
    },
  },
  {
    name: 'moving-partition',
    title: "Three nodes. n1 is cut off and misses n10's write. Then n1 rejoins, and n10 is cut off instead.",
    plan(rng) {
      // One ID is a prefix of another. With all ten nodes, slow gossip would miss the deadline.
      const all = ['n1', 'n2', 'n10']
      const listPeers = (node: string) => all.filter((peer) => peer !== node)
      const isolate = (at: number, isolated: string) =>
        all.map((node) => partitionRequest(at, node, node === isolated ? listPeers(node) : [isolated]))
      const [value = 0] = randomDistinctValues(rng, 1)
      const movesAt = 500 + convergeWithinMs
      // Healing first leaves replacing a blocklist to "replaced-list". One client keeps the requests in order.
      const moves = isolate(movesAt, 'n10')
        .flatMap((request) => [healRequest(movesAt, request.node), request])
        .map((request) => ({ ...request, client: 'c99' }))
      return plan({
        topology: Object.fromEntries(all.map((node) => [node, listPeers(node)])),
        requests: [...isolate(100, 'n1'), broadcastRequest(300, 'n10', value), ...moves],
        readAt: movesAt + convergeWithinMs + 200,
      })
    },
  },
  {
    name: 'two-pairs',
    title: 'Two pairs of nodes block each other, and each pair accepts a write.',
    // Three runs cut off all six pairs, which exposes any two nodes that never gossip with each other.
    // With five nodes, random gossip would miss the deadline too often.
    seeds: 3,
    plan(rng, run) {
      const left = ['n1', pickInTurn(run.index, ['n4', 'n2', 'n3'])]
      const right = nodeIds(4).filter((node) => !left.includes(node))
      const [leftValue = 0, rightValue = 0] = randomDistinctValues(rng, 2)
      const requests = [
        ...left.map((node) => partitionRequest(100, node, right)),
        ...right.map((node) => partitionRequest(100, node, left)),
        broadcastRequest(300, pickRandom(rng, left), leftValue),
        broadcastRequest(300, pickRandom(rng, right), rightValue),
      ]
      return planMesh(4, requests, { readAt: 500 + convergeWithinMs })
    },
  },
  { ...lookalikes, plan: (rng, run) => replacePartitions(lookalikes.plan(rng, run)) },
  midExchangeBroadcasts((setup) => plan({ ...setup, topology: fullMeshTopology(2) })),
  // With more than five nodes, gossip with one random peer per round would sometimes miss the 3 s deadlines.
  generatedScenario({
    faultModel: {
      nodes: { min: 2, max: 5 },
      latency,
      startMs: { min: 300, max: 1500 },
      maxPhases: 3,
      partitions: { durationMs: { min: 500, max: 60_000 }, oneWay: true },
      valueDeadlineMs: convergeWithinMs,
    },
    faultsAreRequests: true,
    // A node wastes rounds on peers that block it without its knowledge, so only small clusters have one-sided blocks.
    workload: (rng, swarm) =>
      planBlocks(rng, swarm, { isMutual: swarm.nodes.length > 3, settleMs: convergeWithinMs + 200 }),
  }),
  // These runs have no deadlines. They test the blocklist, including IDs such as n1 and n10.
  generatedScenario({
    name: 'generated-large',
    runs: replaceShapes(basicRuns, { large: 'largest' }),
    faultModel: {
      nodes: { min: 6, max: 12 },
      latency,
      maxRequests: 12,
      startMs: { min: 100, max: 500 },
      maxPhases: 2,
      gapMs: { min: 1, max: 500 },
      partitions: { durationMs: { min: 500, max: 1500 }, oneWay: true },
    },
    faultsAreRequests: true,
    workload: (rng, swarm) => planBlocks(rng, swarm, { isMutual: false, settleMs: 200 }),
  }),
  {
    // n2 is never told about n1's block or its end. No later write prompts it to resend, and n3 can't relay.
    name: 'shortened-list',
    title: 'Three nodes, with n3 cut off. n1 also blocks n2 and misses its write. Then n1 blocks only n3.',
    plan(rng) {
      const [value = 0] = randomDistinctValues(rng, 1)
      const unblockAt = 3000
      const requests = [
        partitionRequest(100, 'n1', ['n2', 'n3']),
        partitionRequest(100, 'n2', ['n3']),
        partitionRequest(100, 'n3', ['n1', 'n2']),
        broadcastRequest(300, 'n2', value),
        partitionRequest(unblockAt, 'n1', ['n3']),
      ]
      return planMesh(3, requests, { readAt: unblockAt + convergeWithinMs + 200 })
    },
  },
]

function planBlocks(rng: Rng, swarm: Swarm, { isMutual, settleMs }: { isMutual: boolean; settleMs: number }) {
  const { nodes, slots, endsAt } = swarm
  const requests = [
    ...nodes.flatMap((node) => buildCommands(rng, swarm, node, isMutual)),
    ...slots.map(({ at, node, item }) => broadcastRequest(at, node, item)),
  ]
  return planMesh(nodes.length, requests, { readAt: endsAt + settleMs })
}

/** Tells a node to block the peers that each partition stops it from sending to. If `isMutual`, they block it too. */
function buildCommands(
  rng: Rng,
  { phases }: FaultSchedule,
  node: string,
  isMutual: boolean,
): ClientRequest[] {
  // One delay per node keeps its commands in order.
  const delayMs = jitter(rng)
  const blocks = phases.flatMap(({ from, to, fault }) => {
    const oneWay = fault?.kind === 'partition' ? fault.links : []
    const links = isMutual ? oneWay.flatMap((link) => [link, { from: link.to, to: link.from }]) : oneWay
    const peers = [...new Set(links.flatMap((link) => (link.from.includes(node) ? link.to : [])))]
    return peers.length > 0 ? { from: from + delayMs, to: to + delayMs, peers } : []
  })
  return blocks.flatMap(({ from, to, peers }, index) => {
    const block = partitionRequest(from, node, toShuffled(rng, peers))
    // The next block could overtake this heal.
    if ((blocks[index + 1]?.from ?? Infinity) <= to + latency.max) return block
    return [block, rng() < 0.3 ? partitionRequest(to, node, []) : healRequest(to, node)]
  })
}

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  spreadMs: convergeWithinMs,
  hasPartitions: true,
  plan: (script) => {
    const { nodes, faults, quietAt } = script
    const commands = toIsolationCommands(nodes, faults)
    return planMesh(nodes.length, [...commands, ...toBroadcastSetup(script).requests], {
      readAt: quietAt + convergeWithinMs + 200,
    })
  },
})
