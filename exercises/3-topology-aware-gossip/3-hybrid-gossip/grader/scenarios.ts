import {
  basicRuns,
  broadcastDefaults,
  broadcastRequest,
  type ClientRequest,
  createLimitRuns,
  definePlans,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  isolateAll,
  lineTopology,
  nodeIds,
  partition,
  partitionBetween,
  pickInTurn,
  pickRandom,
  type Rng,
  randomBroadcasts,
  randomDistinctValues,
  ringTopology,
  type Scenario,
  type Swarm,
  sendToAll,
  times,
  toShuffled,
} from '#scenarios'
import type { Fault, Topology } from '#trace'
import { toBroadcastSetup } from '../../../shared/generated-broadcasts.ts'
import { routeRepeatsToOrigin } from '../../../shared/repeated-values.ts'
import { lookalikeBroadcasts } from '../../../shared/scenarios.ts'
import { hopMs, repairMs, warmUpEndsAt } from './checks.ts'

/** When clients start. */
const startAt = warmUpEndsAt - 1000

export const plan = definePlans({
  ...broadcastDefaults,
  allowsAnyLink: true,
  latency: { kind: 'constant', ms: hopMs },
  caps: { messages: 40_000, bytes: 60_000_000 },
  readAt: warmUpEndsAt + 3500,
  lingerMs: 1100, // The final reads need no communication, and gossip is expensive to simulate.
})

/** Reads the surviving nodes just after the repair deadline that starts at `lastAt`. */
const finalReads = (survivors: string[], lastAt: number) =>
  sendToAll(lastAt + repairMs + 200, survivors, { type: 'read' })

const drawBroadcast = (rng: Rng, nodes: string[], at: number) =>
  randomBroadcasts(rng, nodes, { count: 1, from: at, everyMs: 0 })

/** Rebroadcasts the first two values. */
function withDuplicates(rng: Rng, nodes: string[], broadcasts: ClientRequest[]) {
  const [first, second] = broadcasts as [ClientRequest, ClientRequest]
  const at = warmUpEndsAt + 1500
  return [...broadcasts, { ...first, at }, { ...second, at: at + 30, node: pickRandom(rng, nodes) }]
}

function shuffleNodeOrder(rng: Rng, topology: Topology): Topology {
  return Object.fromEntries(toShuffled(rng, Object.keys(topology)).map((id) => [id, topology[id] ?? []]))
}

const network = {
  nodes: { min: 2, max: 25 },
  latency: { kind: 'constant', ms: hopMs },
  requestsFromMs: startAt,
  startMs: { min: startAt + 200, max: startAt + 1000 },
  maxPhases: 2,
  partitions: { durationMs: { min: 200, max: 60_000 } },
  loss: 0.1,
} as const

function planAroundFaults(rng: Rng, { nodes, slots, endsAt, network }: Swarm) {
  const down = network.faults.flatMap((fault) => (fault.kind === 'crash' ? fault.node : []))
  const survivors = nodes.filter((node) => !down.includes(node))
  const writes = slots.map(({ at, node, item }) => broadcastRequest(at, node, item))
  const topology = shuffleNodeOrder(rng, lineTopology(nodes.length))
  // The origin crashes just after its ack, so it can't repair what the network loses.
  const lastWrites = network.faults.flatMap((fault) =>
    fault.kind === 'crash'
      ? broadcastRequest(fault.at - 25, fault.node, randomDistinctValues(rng, 1)[0] as number)
      : [],
  )
  return plan({
    topology,
    requests: [...writes, ...lastWrites, ...finalReads(survivors, endsAt)],
    readAt: 'never',
    faultFreeAt: endsAt,
  })
}

type IsolatedWrites = { size: number; crashCount: number; writers: number; count: number }

/** The worst case for gossip: whatever the tree's shape, each value starts with a single copy and no help from it. */
function planIsolatedWrites(rng: Rng, { size, crashCount, writers, count }: IsolatedWrites) {
  const up = toShuffled(rng, nodeIds(size))
  const healAt = startAt + 500
  const faults = up.splice(0, crashCount).map((node): Fault => ({ kind: 'crash', node, at: startAt }))
  faults.push(isolateAll(up, startAt, healAt), { kind: 'loss', from: 0, to: 4000, probability: network.loss })
  const writes = randomDistinctValues(rng, count).map((value, index) =>
    broadcastRequest(startAt + index, up[index % writers] as string, value),
  )
  const requests = [...writes, ...finalReads(up, healAt)]
  return plan({ topology: lineTopology(size), requests, faults, readAt: 'never' })
}

/**
 * Gossip overtakes the tree only if a round starts within a hop or two of a write. Writes are less than a hop apart,
 * so every round finds values in flight, whatever its interval and phase. Only the program's choice of peers is left to
 * chance.
 */
function planSteadyWrites(rng: Rng) {
  const nodes = nodeIds(25)
  const warmUp = drawBroadcast(rng, nodes, startAt)
  // These are leaves in most trees, and a leaf's values have the longest way to go.
  const stream = randomBroadcasts(rng, nodes.slice(-12), { count: 200, from: warmUpEndsAt, everyMs: 21 })
  // Most intervals divide one of these times. In such a round, every sender has a value that no other node has yet.
  const bursts = [4000, 6000].flatMap((roundAt) =>
    nodes.flatMap((node) => drawBroadcast(rng, [node], roundAt - 10)),
  )
  return plan({ topology: gridTopology(5), requests: [...warmUp, ...stream, ...bursts], readAt: 'never' })
}

const alphanumerics = [...'0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz']

/** Long, so that IDs and digests are small beside it, and random, so that compression can't hide extra copies. */
const drawLongValue = (rng: Rng) => times(10_000, () => pickRandom(rng, alphanumerics)).join('')

/** From the start of a round to a crash: while a node waits to request a value, after one hop, and after two. */
const repairCrashDelaysMs = [190, 40, 65]

export const scenarios: Scenario[] = [
  {
    name: 'line-3',
    title: 'Three nodes in a line, with one broadcast each and no faults.',
    plan(rng) {
      const broadcasts = nodeIds(3).flatMap((node, index) =>
        drawBroadcast(rng, [node], index === 0 ? startAt : warmUpEndsAt + 300 * index),
      )
      return plan({ topology: lineTopology(3), requests: withDuplicates(rng, nodeIds(3), broadcasts) })
    },
  },
  {
    name: 'fault-free-25',
    title: '25 nodes in a grid topology, with 22 broadcasts, mostly 50 ms apart, and no faults.',
    plan(rng) {
      const nodes = nodeIds(25)
      const warmUp = drawBroadcast(rng, nodes, startAt)
      const measured = randomBroadcasts(rng, nodes, { count: 19, from: warmUpEndsAt, everyMs: 50 })
      return plan({
        topology: gridTopology(5),
        requests: withDuplicates(rng, nodes, [...warmUp, ...measured]),
      })
    },
  },
  {
    name: 'shuffled-10',
    title: 'Ten shuffled nodes, with 21 values of a few hundred characters each and no faults.',
    plan(rng) {
      const topology = shuffleNodeOrder(rng, ringTopology(10))
      const requests = randomDistinctValues(rng, 21).map((number, index) => {
        const at = index === 0 ? startAt : warmUpEndsAt + 60 * index
        return broadcastRequest(at, pickRandom(rng, Object.keys(topology)), `${number} `.repeat(40))
      })
      return plan({ topology, requests })
    },
  },
  {
    name: 'steady-writes',
    title:
      '25 nodes with no faults, and 250 broadcasts in about 4 s, so values are in flight during every gossip round.',
    isHeavy: true,
    plan: planSteadyWrites,
  },
  {
    name: 'long-values',
    title: 'Six nodes with no faults, a short warm-up value, and eight values of 10,000 characters each.',
    // The run is small because a correct program may send every value in every round.
    plan(rng) {
      const nodes = nodeIds(6)
      const writes = times(8, (index) =>
        broadcastRequest(warmUpEndsAt + 137 * index, pickRandom(rng, nodes), drawLongValue(rng)),
      )
      return plan({ topology: ringTopology(6), requests: [...drawBroadcast(rng, nodes, startAt), ...writes] })
    },
  },
  {
    name: 'crash-7',
    title:
      'Seven nodes. A different pair crashes permanently in each run, with broadcasts before, during and after.',
    // Four runs crash every node at least once, so any tree loses an internal node.
    seeds: 4,
    plan(rng, run) {
      const nodes = nodeIds(7)
      const down = pickInTurn(run.index, [
        ['n3', 'n4'],
        ['n5', 'n6'],
        ['n7', 'n1'],
        ['n1', 'n2'],
      ])
      const survivors = nodes.filter((node) => !down.includes(node))
      const requests = [
        ...nodes.flatMap((node, index) => drawBroadcast(rng, [node], startAt + 40 * index)),
        ...randomBroadcasts(rng, survivors, { count: 12, from: 2950, everyMs: 100 }),
        ...finalReads(survivors, 4050),
      ]
      const faults = down.map((node, index): Fault => ({ kind: 'crash', node, at: 3000 + 500 * index }))
      return plan({ topology: fullMeshTopology(7), requests, faults, readAt: 'never' })
    },
  },
  {
    name: 'origin-crash',
    title:
      'Six nodes. Two accept a write while two others are cut off, and crash before the partition heals.',
    // Three runs make every node an origin once.
    seeds: 3,
    plan(rng, run) {
      const origins = pickInTurn(run.index, [
        ['n5', 'n6'],
        ['n1', 'n2'],
        ['n3', 'n4'],
      ])
      const survivors = nodeIds(6).filter((node) => !origins.includes(node))
      const cutOff = toShuffled(rng, survivors).slice(0, 2)
      const connected = nodeIds(6).filter((node) => !cutOff.includes(node))
      // Even if the partition blocks all of an origin's tree edges, its gossip has 3 s to reach a survivor.
      const crashAt = startAt + 3000
      const healAt = startAt + 3500
      const faults = [
        partition('two cut off', startAt - 100, healAt, partitionBetween(connected, cutOff)),
        ...origins.map((node): Fault => ({ kind: 'crash', node, at: crashAt })),
      ]
      const writes = randomDistinctValues(rng, 2).map((value, index) =>
        broadcastRequest(startAt, origins[index] as string, value),
      )
      const requests = [...writes, ...finalReads(survivors, healAt)]
      return plan({ topology: fullMeshTopology(6), requests, faults, readAt: 'never' })
    },
  },
  {
    name: 'crash-during-repair',
    title: 'Six nodes. Four miss one value each in a partition, and the other two crash just after it heals.',
    seeds: repairCrashDelaysMs.length,
    plan(rng, run) {
      const nodes = nodeIds(6)
      const survivors = toShuffled(rng, nodes)
      // Most gossip intervals divide this time.
      const roundAt = 3000
      const healAt = roundAt - 10
      const at = roundAt + pickInTurn(run.index, repairCrashDelaysMs)
      const crashes = survivors.splice(0, 2).map((node): Fault => ({ kind: 'crash', node, at }))
      // Every other node gets the value from a client, so any peer can offer it, and none forwards it as new.
      const writes = randomDistinctValues(rng, survivors.length).flatMap((value, index) =>
        nodes
          .filter((node) => node !== survivors[index])
          .map((node) => broadcastRequest(startAt, node, value)),
      )
      return plan({
        topology: fullMeshTopology(6),
        requests: [...writes, ...finalReads(survivors, healAt)],
        faults: [isolateAll(nodes, startAt, healAt), ...crashes],
        readAt: 'never',
      })
    },
  },
  {
    name: 'all-faults-25',
    title: '25 nodes with 10% message loss and two crashes. Eight get a write while all are isolated.',
    plan: (rng) => planIsolatedWrites(rng, { size: 25, crashCount: 2, writers: 8, count: 8 }),
  },
  {
    name: 'backlog',
    title: 'Three nodes with 10% message loss. One gets 110 writes while all are isolated.',
    plan: (rng) => planIsolatedWrites(rng, { size: 3, crashCount: 0, writers: 1, count: 110 }),
  },
  {
    name: 'long-partition',
    title:
      'Two nodes, partitioned for a minute. One gets a write at the start, and another just before the heal.',
    // Gossip about the second value shows that a node that omits the first one hasn't simply stopped.
    plan(rng) {
      const nodes = nodeIds(2)
      const healAt = startAt + 60_000
      const writes = [startAt, healAt - 100].flatMap((at) => drawBroadcast(rng, ['n1'], at))
      const requests = [...writes, ...finalReads(nodes, healAt)]
      return plan({
        topology: lineTopology(2),
        requests,
        faults: [isolateAll(nodes, startAt, healAt)],
        readAt: 'never',
      })
    },
  },
  {
    // Random loss rarely hits both the tree's copy and the repair. Each run loses another step of the exchange.
    name: 'lost-repair',
    title: "Two nodes and one value. The origin's first message is lost, and so is one of its next three.",
    seeds: 3,
    plan(rng, run) {
      const at = 40
      return plan({
        topology: lineTopology(2),
        requests: drawBroadcast(rng, ['n1'], at),
        deliveryDelays: { 'n1>n2#1': [], [`n1>n2#${run.index + 2}`]: [] },
        // A node that started early would send those messages before the write.
        startSpreadMs: 0,
        readAt: at + repairMs + 200,
      })
    },
  },
  lookalikeBroadcasts(repairMs, (setup) => plan({ ...setup, topology: lineTopology(2) })),
  generatedScenario({ runs: [...basicRuns, 'lossy'], faultModel: network, workload: planAroundFaults }),
  // Most nodes survive, because random gossip is slow to find the only other survivor of a small cluster.
  generatedScenario({
    name: 'generated-crashes',
    runs: basicRuns,
    faultModel: {
      ...network,
      nodes: { min: 6, max: 12 },
      maxRequests: 40,
      maxPhases: 3,
      // Gossip in a larger cluster is expensive to simulate, so these runs are short.
      gapMs: { min: 1, max: 2000 },
      partitions: { durationMs: { min: 200, max: 4000 } },
      crashes: { maxCount: 2 },
    },
    workload: planAroundFaults,
  }),
  generatedScenario({
    name: 'generated-fault-free',
    runs: basicRuns,
    faultModel: {
      nodes: network.nodes,
      latency: network.latency,
      requestsFromMs: warmUpEndsAt,
      startMs: { min: warmUpEndsAt, max: warmUpEndsAt + 1000 },
      maxPhases: 2,
    },
    workload(rng, { nodes, slots, endsAt }) {
      const writes = routeRepeatsToOrigin(slots, 1000).map(({ at, node, item }) =>
        broadcastRequest(at, node, item),
      )
      return plan({
        topology: shuffleNodeOrder(rng, fullMeshTopology(nodes.length)),
        requests: [...drawBroadcast(rng, nodes, startAt), ...writes],
        readAt: endsAt + 1000,
      })
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  spreadMs: repairMs,
  startAt,
  hasPartitions: true,
  plan: (script) =>
    plan({
      ...toBroadcastSetup(script),
      topology: fullMeshTopology(script.nodes.length),
      readAt: script.quietAt + repairMs + 200,
    }),
})
