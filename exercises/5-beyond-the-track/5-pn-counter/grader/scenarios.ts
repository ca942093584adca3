import {
  backlogScenario,
  createLimitRuns,
  definePlans,
  drawOperationMix,
  extraRuns,
  generatedScenario,
  lostMessageScenario,
  midExchangeScenario,
  nodeIds,
  overtakenScenario,
  partition,
  partitionInHalf,
  pickInTurn,
  pickRandom,
  type ReplicaWrite,
  type ReplySchemas,
  type Rng,
  randInt,
  type Scenario,
  standardRuns,
  times,
} from '#scenarios'
import type { Contract } from '#trace'
import { lateAckScenario } from '../../../shared/late-ack.ts'
import { convergeWithinMs } from './checks.ts'

export const contract: Contract = { add: { delta: 'integer' }, read: {} }

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {}, isStrict: true },
  read: { type: 'read_ok', fields: { value: 'integer' }, isStrict: true },
}

/** README.md states both limits. The convergence deadline applies only to runs that stay within the first. */
const usualMaxLatencyMs = 500
const maxLatencyMs = 5000

/** An RPC ignores a reply after its timeout, so each delay is just under a likely timeout. */
const lateDelaysMs = [150, 450, 950, 1450, 1950, 2450, 2950, 3950, 4950]

const settleMs = convergeWithinMs + 500
const observe = { request: { type: 'read' }, reply: 'read_ok', field: 'value', keys: ['sum'], isSingle: true }
export const plan = definePlans({ contract, observe, settleMs, lingerMs: 2000 })

export const add = (at: number, node: string, delta: number) => ({ at, node, body: { type: 'add', delta } })

/** Sends each node one add at about the same time, before it can hear about the others. */
const addToEach = (rng: Rng, at: number, nodes: string[], sign: number) =>
  nodes.map((node) => add(at + randInt(rng, 0, 4), node, sign * randInt(rng, 1, 50)))

const planIncrements = ({ nodes, writes }: { nodes: string[]; writes: ReplicaWrite[] }) =>
  plan({ nodes, requests: writes.map(({ at, node }) => add(at, node, 1)) })

export const scenarios: Scenario[] = [
  {
    name: 'increments',
    title: 'Three nodes accept concurrent increments, and the network duplicates messages.',
    plan(rng) {
      const nodes = nodeIds(3)
      const requests = [100, 2100].flatMap((at) => addToEach(rng, at, nodes, 1))
      return plan({ nodes, requests, duplicate: 0.5 })
    },
  },
  {
    name: 'up-and-down',
    title: 'Three nodes accept repeated, zero and negative deltas, and the counter ends below zero.',
    plan() {
      const nodes = nodeIds(3)
      const requests = [5, 5, 0, -7, -7].flatMap((delta, round) =>
        nodes.map((node) => add(100 + round * 1100, node, delta)),
      )
      return plan({ nodes, requests })
    },
  },
  {
    name: 'partition',
    title: 'Five nodes, partitioned for 10 s; both sides accept increments and decrements.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const healAt = randInt(rng, 12_000, 12_999)
      const requests = [100, 4000, 7000].flatMap((at) => addToEach(rng, at, nodes, at < 7000 ? 1 : -1))
      const faults = [partition('halves', healAt - 10_000, healAt, partitionInHalf(nodes))]
      return plan({ nodes, requests, faults, readAt: healAt + settleMs })
    },
  },
  backlogScenario(planIncrements),
  overtakenScenario(planIncrements, usualMaxLatencyMs),
  midExchangeScenario(planIncrements),
  lostMessageScenario(planIncrements),
  lateAckScenario(({ nodes, writes, faults, faultFreeAt }) => {
    const requests = writes.map(({ at, node }) => add(at, node, 1))
    return plan({ nodes, requests, faults, faultFreeAt, readAt: faultFreeAt + settleMs })
  }),
  {
    name: 'many-adds',
    title: 'Two nodes; one accepts 1,000 adds during a partition.',
    plan(rng) {
      const nodes = nodeIds(2)
      // Large, irregular deltas don't compress.
      const requests = times(1000, (index) => add(200 + index, 'n1', randInt(rng, -999_999, 999_999)))
      const faults = [partition('halves', 100, 1500, partitionInHalf(nodes))]
      return plan({ nodes, requests, faults, readAt: 1500 + settleMs })
    },
  },
  {
    name: 'slow-network',
    title: 'Two nodes accept increments. Messages take 5 s for a while, and then newer ones overtake them.',
    // Rounds that meet the deadline are under 5 s apart, so the first fast round overtakes the last slow one.
    plan() {
      const nodes = nodeIds(2)
      // Long enough for a round to start, and for its exchange to reach a third step.
      const to = 1000 + 3 * maxLatencyMs
      const requests = times(20, (index) => add(500 + 1000 * index, `n${1 + (index % 2)}`, 1))
      const latency = { kind: 'constant', ms: maxLatencyMs } as const
      return plan({ nodes, requests, faults: [{ kind: 'latency', from: 1000, to, latency }] })
    },
  },
  {
    name: 'late-messages',
    title: 'Two nodes; one accepts increments, and a few of its messages take up to 5 s.',
    seeds: lateDelaysMs.length,
    // If every message is slow, an exchange of RPCs times out at its first step. Delaying single messages reaches the rest.
    plan(_, run) {
      const delayMs = pickInTurn(run.index, lateDelaysMs)
      const requests = times(28, (index) => add(50 + index * Math.round(delayMs / 3), 'n1', 1))
      // The gaps grow, so that the delay doesn't always hit the same step of an exchange.
      const late = [3, 6, 10, 15, 21, 28, 36].map((count) => [`n1>n2#${count}`, [delayMs]])
      // A node that started early would send those messages before the first add.
      return plan({ nodes: nodeIds(2), requests, deliveryDelays: Object.fromEntries(late), startSpreadMs: 0 })
    },
  },
  generatedScenario({
    runs: [
      ...standardRuns,
      'small',
      ...extraRuns,
      'hotItems',
      ...extraRuns,
      'backlog',
      ...extraRuns,
      'small',
      ...extraRuns,
    ],
    faultModel: {
      nodes: { min: 2, max: 5 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 100, max: 3000 },
      partitions: { durationMs: { min: 500, max: 60_000 }, oneWay: true },
      loss: 0.2,
      duplicate: 0.2,
      reorder: { probability: 0.3, maxDelayMs: 400 },
    },
    workload(rng, { nodes, phases, slots, endsAt }) {
      const drawSign = drawOperationMix(rng, [1, 1, -1, 0])
      // Equal deltas expose deduplication by value. Many large ones would have too many possible sums to check.
      const maxDelta = slots.length > 50 ? 3 : pickRandom(rng, [1, 50, 50])
      // Some totals overflow 32 bits.
      const unit = pickRandom(rng, [1, 1, 1, 1, 1e9])
      const requests = slots.map(({ at, node }) =>
        add(at, node, drawSign() * unit * randInt(rng, 1, maxDelta)),
      )
      // Undoing an add returns a node to an earlier total, which its peers may or may not have seen.
      for (const { at, node, body } of slots.length <= 12 && rng() < 0.5 ? [...requests] : [])
        requests.push(add(randInt(rng, at, phases.find(({ to }) => to > at)?.to ?? at), node, 0 - body.delta))
      requests.sort((a, b) => a.at - b.at)
      return plan({ nodes, requests, faultFreeAt: endsAt, readAt: endsAt + settleMs })
    },
  }),
  {
    name: 'split-millisecond',
    title: "Four nodes each accept two adds in one millisecond, so a round can fall between a node's adds.",
    // A later add would repair a count whose version is the time, so each node has one chance. Most intervals divide one of
    // these times. Simulated timers fire on whole milliseconds, so the clocks tick halfway between those.
    plan() {
      const nodes = nodeIds(4)
      const requests = [2800, 3000, 3600, 4000].flatMap((at, index) => [
        add(at - 0.25, `n${index + 1}`, 1),
        add(at + 0.25, `n${index + 1}`, 2),
      ])
      const skew = Object.fromEntries(nodes.map((node) => [node, 0.5]))
      return plan({ nodes, requests, skew, startSpreadMs: 0 })
    },
  },
]

export const limitRuns = createLimitRuns({
  judgedAs: 'many-adds',
  hasPartitions: true,
  plan: ({ nodes, writes, faults, quietAt }) =>
    plan({
      nodes,
      faults,
      readAt: quietAt + convergeWithinMs + 100,
      requests: writes.map(({ at, node }, index) => add(at, node, index % 3 === 2 ? -1 : 2)),
    }),
})
