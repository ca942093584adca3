import {
  basicRuns,
  broadcastContract,
  broadcastDefaults,
  broadcastReplySchemas,
  broadcastRequest,
  createLimitRuns,
  definePlans,
  drawValues,
  type FaultModel,
  generatedScenario,
  type LimitRuns,
  nodeIds,
  originalCount,
  pickInTurn,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  randomDistinctValues,
  randomGraph,
  type Scenario,
  type ScenarioRun,
  type Swarm,
  toShuffled,
} from '#scenarios'
import type { Contract, Fault, Value } from '#trace'
import { routeRepeatsToOrigin } from '../../../shared/repeated-values.ts'
import { secondRestartScenario } from '../../../shared/scenarios.ts'
import { deliveryDeadlineMs } from './checks.ts'

export const contract: Contract = { ...broadcastContract, tree_info: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  tree_info: { type: 'tree_info_ok', fields: { neighbors: 'strings' } },
}

/** Nodes must have built the tree by this time. Broadcasts start afterward. */
const treeReadyAt = 1000

const plan = definePlans({ ...broadcastDefaults, allowsAnyLink: true })

type Broadcast = [at: number, node: string | undefined, value: Value | undefined]
type Workload = { broadcasts: Broadcast[]; faults?: Fault[]; faultsEndAt?: number; settleMs?: number }

/** Sends every node `tree_info` at the start, and again with the final reads. */
export function planFailure(rng: Rng, nodes: string[], workload: Workload) {
  const { broadcasts, faults = [], faultsEndAt = 0, settleMs = deliveryDeadlineMs + 200 } = workload
  const requests = broadcasts.map(([at, node = '', value = '']) => broadcastRequest(at, node, value))
  const readAt = Math.max(faultsEndAt, ...requests.map(({ at }) => at)) + settleMs
  const topology = randomGraph(rng, nodes.length, randInt(rng, 0, nodes.length))
  const polls = [
    { from: treeReadyAt, everyMs: readAt - treeReadyAt, rounds: [[{ type: 'tree_info' }]] },
    // README.md offers this as a timer. It isn't in the contract, so its reply is ignored, and diagrams hide it.
    { from: treeReadyAt + 103, everyMs: 500, rounds: [[{ type: 'check_acks' }]] },
  ]
  return plan({ contract, nodes, topology, requests, faults, polls, readAt, lingerMs: 100 })
}

/** n1 goes last. It's the root of most trees, and a scenario with few runs should hit the relays below it. */
const listVictims = (size: number) => [...nodeIds(size).slice(1), 'n1']

/** n runs make each of n nodes the victim once. Several sizes take their sum. */
const withVictim =
  (sizes: number | number[], drawWorkload: (rng: Rng, others: string[], victim: string) => Workload) =>
  (rng: Rng, run: ScenarioRun) => {
    const cases = [sizes]
      .flat()
      .flatMap((size) => listVictims(size).map((victim) => ({ nodes: nodeIds(size), victim })))
    const { nodes, victim } = pickInTurn(run.index, cases)
    const others = toShuffled(rng, nodes).filter((node) => node !== victim)
    return planFailure(rng, nodes, drawWorkload(rng, others, victim))
  }

/** A multiple of the 10 ms latency. Both bounds are inclusive. */
const drawTime = (rng: Rng, min: number, max: number) => 10 * randInt(rng, min / 10, max / 10)

const network: FaultModel = {
  nodes: { min: 2, max: 25 },
  latency: { kind: 'constant', ms: 10 },
  requestsFromMs: treeReadyAt + 100,
  startMs: { min: 1300, max: 2000 },
  maxPhases: 2,
}

const faultModel: FaultModel = {
  ...network,
  valueDeadlineMs: deliveryDeadlineMs,
  gapMs: { min: 20, max: 10_000 },
  pauses: { durationMs: { min: 1000, max: 8000 } },
}

/** If the phases have fewer than two faults, one node may also crash right after an ack. */
function drawCrashAfterAck(rng: Rng, { nodes, phases, requestsFrom, endsAt }: Swarm): Fault[] {
  const candidates = nodes.filter((node) => phases.every(({ liveNodes }) => liveNodes.includes(node)))
  if (phases.filter(({ fault }) => fault).length > 1 || candidates.length < 2 || rng() < 0.5) return []
  const from = pickRandom(rng, [requestsFrom, randInt(rng, requestsFrom, endsAt)])
  return [{ kind: 'crash-after-sending', node: pickRandom(rng, candidates), type: 'broadcast_ack', from }]
}

/** When a node has recovered from its last fault. */
function getRecoveryTime(faults: Fault[], node: string) {
  const recoveries = faults.map((fault) => {
    if (!('node' in fault) || fault.node !== node) return 0
    if (fault.kind === 'pause') return fault.to
    return (fault.kind === 'crash' ? fault.restartAt : undefined) ?? Infinity
  })
  return Math.max(0, ...recoveries)
}

function planAroundFaults(rng: Rng, { nodes, phases, slots, endsAt, network }: Swarm) {
  // These values are in flight when a fault starts, or follow right after it ends.
  const edges = phases.flatMap(({ from, to, fault }) =>
    fault && rng() < 0.75 ? [from - randInt(rng, 1, 60), to + randInt(rng, 100, 1000)] : [],
  )
  const edgeWrites = randomDistinctValues(rng, edges.length).map((item, index) => ({
    at: edges[index] as number,
    node: pickRandom(rng, nodes),
    item,
  }))
  // A value's origin must stay up, so a node gets broadcasts only after it recovers from its last fault.
  const writes = [...slots, ...edgeWrites].flatMap(({ at, node, item }) => {
    const healthy = nodes.filter((other) => getRecoveryTime(network.faults, other) < at)
    if (healthy.length === 0) return []
    return { at, node: healthy.includes(node) ? node : pickRandom(rng, healthy), item }
  })
  // A later failure can double the time that a value has to spread.
  const broadcasts = routeRepeatsToOrigin(writes, 2 * deliveryDeadlineMs).map(
    ({ at, node, item }): Broadcast => [at, node, item],
  )
  return planFailure(rng, nodes, { broadcasts, faultsEndAt: endsAt, settleMs: deliveryDeadlineMs + 700 })
}

const listOrderedPairs = (size: number) =>
  listVictims(size).flatMap((first) =>
    listVictims(size)
      .filter((second) => second !== first)
      .map((second) => ({ first, second })),
  )

const crashPairs = [true, false].flatMap((crashesAfterAck) =>
  listOrderedPairs(6).map((pair) => ({ ...pair, crashesAfterAck })),
)
const restartOrders = listOrderedPairs(3)

// With ten nodes and at most eight neighbors each, every tree has an internal node besides the root.
export const scenarios: Scenario[] = [
  {
    name: 'fault-free',
    title: '15 nodes and no faults. Broadcasts from many nodes include a duplicate.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(15)
      const origins = toShuffled(rng, nodes)
      const [a, b, c, d] = randomDistinctValues(rng, 4)
      const broadcasts: Broadcast[] = [
        [1100, origins[0], a],
        [1110, origins[1], b],
        [1580, origins[4], c],
        [1590, origins[5], d],
        [2000, origins[6], a], // A duplicate, after every node has the value.
      ]
      return planFailure(rng, nodes, { broadcasts, settleMs: 1900 })
    },
  },
  {
    name: 'crash',
    title: 'Ten nodes. One crashes while a value is in flight, and more broadcasts follow.',
    seeds: 10,
    plan: withVictim(10, (rng, others, victim) => {
      const [a, b, c, d, e, f, g, h] = randomDistinctValues(rng, 8)
      const at = drawTime(rng, 2000, 2490)
      const broadcasts: Broadcast[] = [
        [1100, others[0], a],
        [at - drawTime(rng, 10, 40), others[1], b],
        [at + 300, others[2], c],
        [at + 310, others[2], h],
        // The fallback's cost depends on the origin's position relative to the victim, so vary the origin.
        [at + 600, others[4], e],
        [at + 700, others[5], f],
        [at + 800, others[6], g],
        [at + 900, others[3], d],
      ]
      return { broadcasts, faults: [{ kind: 'crash', node: victim, at: at + 5 }] }
    }),
  },
  {
    name: 'steady-load',
    title: 'Four nodes. One is down, and another gets a broadcast every 100 ms for 3 s.',
    seeds: 4,
    plan: withVictim(4, (rng, [origin], victim) => ({
      broadcasts: randomDistinctValues(rng, 30).map((value, index) => [1200 + 100 * index, origin, value]),
      faults: [{ kind: 'crash', node: victim, at: 1100 }],
    })),
  },
  {
    // A generated run's victim is often a leaf, whose crash needs no fallback.
    name: 'backlog',
    title: 'Three nodes. One is down, and another gets a burst of values of every kind.',
    seeds: 3,
    plan: withVictim(3, (rng, [origin], victim) => ({
      broadcasts: drawValues(rng, 'complete').map((value, index) => [
        index < originalCount ? 1100 : 2100,
        origin,
        value,
      ]),
      faults: [{ kind: 'crash', node: victim, at: 2000 }],
    })),
  },
  {
    name: 'crash-after-ack',
    title: 'Three, four or seven nodes. One acks a value and crashes before sending anything else.',
    // Every tree of three nodes is a path, so its relay cuts off exactly one node. Larger trees lose several.
    seeds: 3 + 4 + 7,
    plan: withVictim([3, 4, 7], (rng, others, victim) => {
      const values = randomDistinctValues(rng, 3)
      const times = [1100, drawTime(rng, 2000, 2490), drawTime(rng, 3000, 3490)]
      return {
        broadcasts: times.map((at, index) => [at, others[index % others.length], values[index]]),
        faults: [{ kind: 'crash-after-sending', node: victim, type: 'broadcast_ack', from: 1900 }],
      }
    }),
  },
  {
    name: 'crash-pairs',
    title:
      'Six nodes. One is down, and another crashes while it relays values, or right after its first ack.',
    // Every survivor broadcasts, and every ordered pair crashes in both ways, so the shape of the tree doesn't matter.
    seeds: crashPairs.length,
    plan(rng, run) {
      const { first, second, crashesAfterAck } = pickInTurn(run.index, crashPairs)
      const origins = nodeIds(6).filter((node) => node !== first && node !== second)
      const broadcasts = randomDistinctValues(rng, 4).map((value, i): Broadcast => [1100, origins[i], value])
      // A program that delays its acks outlasts any fixed time.
      const secondCrash: Fault = crashesAfterAck
        ? { kind: 'crash-after-sending', node: second, type: 'broadcast_ack', from: 1100 }
        : { kind: 'crash', node: second, at: 1185 }
      const faults: Fault[] = [{ kind: 'crash', node: first, at: 1050 }, secondCrash]
      // A late crash moves the deadline, and the run must last until then.
      const faultsEndAt = crashesAfterAck ? 1100 + deliveryDeadlineMs : 0
      return planFailure(rng, nodeIds(6), { broadcasts, faults, faultsEndAt })
    },
  },
  {
    name: 'pause',
    title: 'Ten nodes. One pauses for 1.8 s and then resumes.',
    seeds: 4,
    plan: withVictim(10, (rng, others, victim) => {
      const values = randomDistinctValues(rng, 3)
      const times = [drawTime(rng, 2020, 2200), drawTime(rng, 2220, 2400), 4500]
      return {
        broadcasts: times.map((at, index) => [at, others[index], values[index]]),
        faults: [{ kind: 'pause', node: victim, from: 2000, to: 3800 }],
      }
    }),
  },
  {
    name: 'restart',
    title: 'Ten nodes. One crashes and restarts 2 s later with empty state.',
    seeds: 2,
    plan: withVictim(10, (rng, others, victim) => {
      const values = randomDistinctValues(rng, 5)
      const origins = [others[0], others[1], pickRandom(rng, others), victim, pickRandom(rng, others)]
      return {
        broadcasts: [1100, 2400, 5500, 5600, 5700].map((at, index) => [at, origins[index], values[index]]),
        faults: [{ kind: 'crash', node: victim, at: 2205, restartAt: 4205 }],
      }
    }),
  },
  secondRestartScenario(deliveryDeadlineMs, ({ nodes, requests, faults, readAt }, rng) => {
    const broadcasts = requests.map(({ at, node, body }): Broadcast => [at, node, body.message as Value])
    return planFailure(rng, nodes, { broadcasts, faults, faultsEndAt: readAt - deliveryDeadlineMs })
  }),
  {
    // Acks take longest in the largest tree, so a timeout that suits a small cluster can fire here.
    name: 'fault-free-100',
    title: '100 nodes and no faults, with broadcasts from five.',
    plan(rng) {
      const nodes = nodeIds(100)
      const origins = toShuffled(rng, nodes)
      const broadcasts = randomDistinctValues(rng, 5).map(
        (value, index): Broadcast => [1100 + 100 * index, origins[index], value],
      )
      return planFailure(rng, nodes, { broadcasts })
    },
  },
  generatedScenario({
    runs: [...basicRuns, 'dense'],
    faultModel: { ...faultModel, crashes: { maxCount: 2, downMs: { min: 1000, max: 8000 } } },
    extraFaults: drawCrashAfterAck,
    workload: planAroundFaults,
  }),
  generatedScenario({
    name: 'generated-no-restarts',
    runs: basicRuns,
    faultModel: { ...faultModel, crashes: { maxCount: 2 } },
    extraFaults: drawCrashAfterAck,
    workload: planAroundFaults,
  }),
  generatedScenario({
    name: 'generated-fault-free',
    runs: basicRuns,
    faultModel: network,
    workload: planAroundFaults,
  }),
  {
    name: 'restart-pairs',
    title: 'Three nodes. Two crash, and restart less than a hop apart with empty state.',
    // Every tree of three nodes is a path, so in one of the runs a leaf's only neighbor hasn't caught up yet.
    seeds: restartOrders.length,
    plan(rng, run) {
      const { first, second } = pickInTurn(run.index, restartOrders)
      const origin = nodeIds(3).find((node) => node !== first && node !== second)
      return planFailure(rng, nodeIds(3), {
        broadcasts: [[1100, origin, randomDistinctValues(rng, 1)[0]]],
        faults: [
          { kind: 'crash', node: first, at: 2005, restartAt: 3005 },
          { kind: 'crash', node: second, at: 2005, restartAt: 3010 },
        ],
        faultsEndAt: 3010,
      })
    },
  },
]

const overTree = createLimitRuns({
  judgedAs: 'generated-fault-free',
  spreadMs: deliveryDeadlineMs,
  startAt: treeReadyAt + 100,
  plan: ({ nodes, writes }, rng) =>
    planFailure(rng, nodes, { broadcasts: writes.map(({ at, node, element }) => [at, node, element]) }),
})

/** n1 relays in most trees of three nodes. It crashes before the write with this index, so the rest need the fallback. */
const crashRelayBefore = (index: number) =>
  createLimitRuns({
    judgedAs: 'generated-no-restarts',
    spreadMs: deliveryDeadlineMs,
    startAt: treeReadyAt + 100,
    plan: ({ writes }, rng) =>
      planFailure(rng, nodeIds(3), {
        broadcasts: writes.map(({ at, node, element }) => [at, node === 'n1' ? 'n3' : node, element]),
        faults: [{ kind: 'crash', node: 'n1', at: writes.at(index)?.at ?? 0 }],
      }),
  })

export const limitRuns: LimitRuns = {
  values: [overTree.values, crashRelayBefore(1).values],
  'value-size': [overTree['value-size'], crashRelayBefore(1)['value-size']],
  'idle-time': [overTree['idle-time'], crashRelayBefore(-1)['idle-time']],
  // n2 misses values for so long that a sender may give up on it. Once it's back, its relay crashes.
  downtime: {
    judgedAs: 'generated',
    plan(seconds, rng) {
      const at = 2000
      const restartAt = at + 1000 * seconds
      const relayCrashAt = restartAt + deliveryDeadlineMs + 100
      // Most of the missed values come late, because a program may retry each one until the restart.
      const missed = [0, 0.9, 0.95, 0.99].map((share) => at + 5 + Math.round(share * 1000) * seconds)
      const times = [1100, ...missed, relayCrashAt + 100]
      const values = randomDistinctValues(rng, times.length)
      return planFailure(rng, nodeIds(3), {
        broadcasts: times.map((time, index) => [time, 'n3', values[index]]),
        faults: [
          { kind: 'crash', node: 'n2', at, restartAt },
          { kind: 'crash', node: 'n1', at: relayCrashAt },
        ],
      })
    },
  },
}
