import {
  basicRuns,
  broadcastContract,
  broadcastObserver,
  broadcastReplySchemas,
  broadcastRequest,
  createLimitRuns,
  definePlans,
  drawValues,
  generatedScenario,
  isolateAll,
  nodeIds,
  partition,
  partitionInHalf,
  partitionOneWay,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  randomDistinctValues,
  type Scenario,
  sendToAll,
  times,
  toShuffled,
} from '#scenarios'
import type { Contract, Value } from '#trace'
import {
  drawBroadcastsAroundCrashes,
  drawQueries,
  restartingCluster,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import {
  divergenceGoal,
  lookalikeBroadcasts,
  midExchangeBroadcasts,
  secondRestartScenario,
} from '../../../shared/scenarios.ts'
import { deadlineMs, idle } from './checks.ts'

const { topology: _request, ...baseContract } = broadcastContract
const { topology: _reply, ...baseReplySchemas } = broadcastReplySchemas

export const contract: Contract = { ...baseContract, digest: {} }

export const replySchemas: ReplySchemas = {
  ...baseReplySchemas,
  digest: { type: 'digest_ok', fields: { digest: 'any' } },
}

/** High enough for programs that eagerly send each of 2,000 values to every peer, or send large messages. */
const caps = { messages: 60_000, events: 600_000, bytes: 64_000_000 }
const plan = definePlans({ contract, caps, observe: broadcastObserver, lingerMs: 400 })

/** Just after the deadline that starts at `lastAt`. */
const afterDeadline = (lastAt: number) => lastAt + deadlineMs + 100

const readDigestsAndValues = (at: number, nodes: string[]) =>
  ['digest', 'read'].flatMap((type) => sendToAll(at, nodes, { type }))

/** Broadcasts the values round-robin within 100 ms. */
const distribute = (nodes: string[], values: Value[], from = 0) =>
  values.map((value, index) =>
    broadcastRequest(from + 10 + (index % 90), nodes[index % nodes.length] ?? '', value),
  )

/** One client sends all three at once, because the node's next round could correct a digest that counts the value twice. */
const repeatBetweenDigests = (at: number, node: string, message: Value) =>
  [{ type: 'digest' }, { type: 'broadcast', message }, { type: 'digest' }].map((body) => ({
    at,
    node,
    client: 'c100',
    body,
  }))

/** Long values make a state transfer much more expensive than a digest. */
const randomStrings = (rng: Rng, count: number, length: number) =>
  randomDistinctValues(rng, count).map((value) => `value ${value} `.padEnd(length, '.'))

const oneToThirty = times(30, (index) => index + 1)

/**
 * Sets that expose weak digests, one per node. A set that appears in two orders also repeats in the first order, to
 * show that the digest depends on the order and not on the node.
 */
const smallSets: Value[][] = [
  [],
  [1, 2],
  [2, 1],
  [1, 2],
  ['1', '2'],
  ['1,2'],
  [12],
  ['12'],
  [1, '2'],
  [''],
  [0],
  ['[1,2]'],
  ['a', 'b,c'],
  ['a,b', 'c'],
  ['c', 'a,b'],
  ['a","b', 'c'],
  [1, 4],
  [2, 3],
  [3, 7, 5],
  [5, 3, 7],
  [3, 7, 5],
  [4, 7, 9],
  [1, 2, 3],
  [8, 9],
  [8, 9, 9],
  ['__proto__', 'constructor'],
  // The default sort() treats these as equal and keeps their insertion order.
  [1, '1'],
  ['1', 1],
  [1, '1'],
  // These collide in hashes that truncate numbers to 32-bit integers.
  [1],
  [1.5],
  [2 ** 32 + 1],
  [-1],
]

export const scenarios: Scenario[] = [
  {
    name: 'digests',
    title: 'Isolated nodes store small sets, some of them equal.',
    plan(rng) {
      // Floating-point sums depend on the order, and so does a sort in which near-duplicates tie.
      const large = [...oneToThirty, ...drawValues(rng, 'unusual')]
      const sets = [...smallSets, large, large.toReversed(), large]
      const nodes = nodeIds(sets.length)
      const requests = nodes.flatMap((node, index) => [
        ...(sets[index] ?? []).map((value) => broadcastRequest(10, node, value)),
        { at: 100, node, body: { type: 'digest' } },
      ])
      return plan({ nodes, requests, faults: [isolateAll(nodes, 0, 2000)], until: 1000 })
    },
  },
  {
    name: 'small-set',
    title: 'Three nodes. After one second, two of them receive 20 long strings, and then writes stop.',
    plan(rng) {
      const nodes = nodeIds(3)
      const values = randomStrings(rng, 20, 200)
      // Writes start late, to check that nodes initiate exchanges even with an empty set.
      const requests = [
        ...readDigestsAndValues(500, nodes),
        ...distribute(toShuffled(rng, nodes).slice(1), values, 1000),
        ...readDigestsAndValues(afterDeadline(1100), nodes),
      ]
      return plan({ nodes, requests, lingerMs: idle.afterMs + idle.forMs + 400 })
    },
  },
  {
    name: 'partition',
    title: 'Ten nodes, partitioned in half for five seconds while both sides accept writes.',
    seeds: 2,
    coverageGoals: [divergenceGoal],
    plan(rng) {
      const nodes = nodeIds(10)
      const from = 3000 + randInt(rng, 0, 499)
      const to = from + 5000
      const order = toShuffled(rng, nodes)
      const values = randomDistinctValues(rng, 42)
      const requests = [
        ...distribute(nodes, values.slice(0, 30)),
        ...values.slice(30).map((value, index) => {
          const side = index % 2 === 0 ? order.slice(0, 5) : order.slice(5)
          return broadcastRequest(from + 300 * index + 50, pickRandom(rng, side), value)
        }),
        ...readDigestsAndValues(afterDeadline(to), nodes),
      ]
      const faults = [partition('halves', from, to, partitionInHalf(order))]
      return plan({ nodes, requests, faults, lingerMs: 900 })
    },
  },
  {
    name: 'same-size',
    title:
      'Two nodes each receive one value during a partition, so their sets differ but have the same size.',
    plan(rng) {
      const nodes = nodeIds(2)
      const values = randomDistinctValues(rng, 2)
      const requests = [
        ...distribute(nodes, values, 200),
        ...repeatBetweenDigests(1900, 'n1', values[0] as number),
        ...readDigestsAndValues(afterDeadline(2000), nodes),
      ]
      return plan({ nodes, requests, faults: [isolateAll(nodes, 100, 2000)] })
    },
  },
  {
    // Exchanges start but can't finish, so after the heal, the nodes must act on digests that they have seen before.
    name: 'lost-replies',
    title: 'Two nodes diverge. Then a partition blocks each direction of their link in turn.',
    plan(rng) {
      const nodes = nodeIds(2)
      const [left = '', right = ''] = toShuffled(rng, nodes)
      const healAt = 3600
      const faults = [
        isolateAll(nodes, 100, 600),
        partition('one way', 600, 2100, partitionOneWay([left], [right])),
        partition('the other way', 2100, healAt, partitionOneWay([right], [left])),
      ]
      const requests = [
        ...distribute(nodes, randomDistinctValues(rng, 2), 200),
        ...readDigestsAndValues(afterDeadline(healAt), nodes),
      ]
      return plan({ nodes, requests, faults })
    },
  },
  {
    name: 'restart',
    title: 'Three nodes converge. Then one crashes, and restarts with an empty set.',
    plan(rng) {
      const nodes = nodeIds(3)
      const [restarted = '', ...others] = toShuffled(rng, nodes)
      // Late enough for every pair of nodes to have met.
      const at = 8050
      // Too soon for a timeout to reveal the crash.
      const restartAt = 8100
      const requests = [
        ...distribute(others, randomDistinctValues(rng, 6)),
        ...readDigestsAndValues(afterDeadline(restartAt), nodes),
      ]
      return plan({ nodes, requests, faults: [{ kind: 'crash', node: restarted, at, restartAt }] })
    },
  },
  secondRestartScenario(deadlineMs, plan, { endsUnderLoad: true }),
  lookalikeBroadcasts(deadlineMs, plan),
  {
    name: 'large-set',
    title: 'Ten nodes share 2,000 values. Much later, five of them receive three more.',
    plan(rng) {
      const nodes = nodeIds(10)
      const values = randomDistinctValues(rng, 2003)
      const lateAt = 6500 + idle.forMs
      const writers = toShuffled(rng, nodes).slice(0, 5)
      const requests = [
        ...distribute(nodes, values.slice(0, 2000)),
        ...readDigestsAndValues(6000, nodes),
        ...writers.flatMap((node) =>
          values.slice(2000).map((value) => broadcastRequest(lateAt, node, value)),
        ),
        ...readDigestsAndValues(afterDeadline(lateAt), nodes),
      ]
      return plan({ nodes, requests })
    },
  },
  {
    name: 'small-difference',
    title:
      'Two nodes share 2,000 strings. During a partition, one receives two more and the other receives one.',
    coverageGoals: [divergenceGoal],
    plan(rng) {
      const nodes = nodeIds(2)
      const values = randomStrings(rng, 2003, 40)
      const [left = '', right = ''] = toShuffled(rng, nodes)
      const from = 6000 + randInt(rng, 0, 499)
      const to = 9000 + randInt(rng, 0, 499)
      const requests = [
        ...distribute(nodes, values.slice(0, 2000)),
        ...values
          .slice(2000)
          .map((value, index) => broadcastRequest(7000 + 300 * index, index < 2 ? left : right, value)),
        ...readDigestsAndValues(afterDeadline(to), nodes),
      ]
      const faults = [partition('split', from, to, partitionInHalf(nodes))]
      // In lockstep, both nodes start a repair at once. Otherwise, the cost and the star would depend on the seed.
      return plan({ nodes, requests, faults, startSpreadMs: 0 })
    },
  },
  midExchangeBroadcasts(plan),
  generatedScenario({
    faultModel: {
      nodes: { min: 2, max: 25 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 50, max: 2000 },
      maxPhases: 3,
      partitions: { durationMs: { min: 200, max: 60_000 } },
      valueDeadlineMs: deadlineMs,
    },
    workload(rng, { nodes, phases, slots, endsAt }) {
      // These arrive while nodes are repairing each other.
      const digests = phases.flatMap(({ to }) =>
        sendToAll(to + randInt(rng, 1, 600), nodes, { type: 'digest' }),
      )
      const requests = sortByTime([
        ...toBroadcasts(slots),
        ...drawQueries(rng, slots, ['digest', 'read']),
        ...digests,
        ...readDigestsAndValues(afterDeadline(endsAt), nodes),
      ])
      return plan({ nodes, requests, lingerMs: 500 })
    },
  }),
  generatedScenario({
    name: 'generated-restarts',
    runs: basicRuns,
    // With fewer nodes, too many exchanges could go to the node that is down.
    faultModel: { ...restartingCluster, nodes: { min: 5, max: 25 } },
    workload(rng, swarm) {
      const { nodes, endsAt } = swarm
      const writes = drawBroadcastsAroundCrashes(rng, swarm, deadlineMs)
      return plan({ nodes, requests: [...writes, ...readDigestsAndValues(afterDeadline(endsAt), nodes)] })
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  restartsJudgedAs: 'generated-restarts',
  hasPartitions: true,
  plan: (script) => {
    const setup = toBroadcastSetup(script)
    return plan({
      ...setup,
      requests: [...setup.requests, ...readDigestsAndValues(afterDeadline(script.quietAt), script.nodes)],
    })
  },
})
