import {
  broadcastDefaults,
  broadcastRequest,
  type CoverageGoal,
  createLimitRuns,
  definePlans,
  drawLogUniform,
  extraRuns,
  fullMeshTopology,
  generatedScenario,
  gridTopology,
  lineTopology,
  nodeIds,
  partition,
  partitionBetween,
  partitionOneWay,
  pickInTurn,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  readRequest,
  ringTopology,
  type Scenario,
  standardRuns,
  toShuffled,
  treeTopology,
} from '#scenarios'
import type { Topology } from '#trace'
import { toBroadcastSetup } from '../../../shared/generated-broadcasts.ts'
import { lookalikeBroadcasts, midExchangeBroadcasts } from '../../../shared/scenarios.ts'
import { healWithinMs } from './checks.ts'

const plan = definePlans(broadcastDefaults)

/** Measured from the last heal: 500 ms past the convergence deadline. */
const finalReadsMs = healWithinMs + 500

/**
 * The time between the heal and the writes on either side of it. No retry fits between the two writes, which catches
 * programs that treat an ack of the second as an ack of both.
 */
const aroundHealMs = { min: 15, max: 90 }

/** A 10 s interval. The random start keeps a program's timers from lining up with the heal. */
function drawInterval(rng: Rng) {
  const from = randInt(rng, 1000, 2999)
  return { from, to: from + 10_000 }
}

const splitAt = (nodes: string[], at: number) => [nodes.slice(0, at), nodes.slice(at)] as const

type PartitionedRun = {
  topology: Topology
  from: number
  to: number
  sides: readonly [string[], string[]]
  writes: number
  /** Sends one node a write just before the heal and another just after it. */
  writesAroundHeal?: boolean
  /** Where nodes list their neighbors across the partition. A program that favors one position may never sync across. */
  farSide?: 'first' | 'last'
}

/**
 * One initial broadcast, then `writes` broadcasts on alternating sides of a partition, with half as many reads. They
 * take 65% of the partition, so that the rest measures retry traffic, and convergence depends on repair alone.
 */
export function planPartition(
  rng: Rng,
  { topology, from, to, sides, writes, writesAroundHeal, farSide = 'last' }: PartitionedRun,
) {
  const nodes = Object.keys(topology)
  const [first = 0, beforeHeal = 0, afterHeal = 0, ...values] = randomDistinctValues(rng, 3 + writes)
  const requests = [broadcastRequest(50, pickRandom(rng, nodes), first)]
  const intervalMs = Math.floor(((to - from) * 0.65) / writes)
  for (const [index, value] of values.entries()) {
    const side = sides[index % 2] as string[]
    const at = from + 100 + index * intervalMs + randInt(rng, 0, Math.floor(intervalMs / 2))
    // Round-robin, so every node receives a write if there are enough.
    requests.push(broadcastRequest(at, side[Math.floor(index / 2) % side.length] as string, value))
    if (index % 2 === 1) requests.push(readRequest(at + Math.floor(intervalMs / 3), pickRandom(rng, nodes)))
  }
  if (writesAroundHeal) {
    const node = pickRandom(rng, nodes)
    const drawOffset = () => randInt(rng, aroundHealMs.min, aroundHealMs.max)
    requests.push(broadcastRequest(to - drawOffset(), node, beforeHeal))
    requests.push(broadcastRequest(to + drawOffset(), node, afterHeal))
  }
  const faults = [partition('halves', from, to, partitionBetween(...sides))]
  const ordered = Object.entries(topology).map(([node, neighbors]) => {
    const rank = (peer: string) =>
      Number((sides[0].includes(peer) === sides[0].includes(node)) === (farSide === 'first'))
    return [node, neighbors.toSorted((a, b) => rank(a) - rank(b))]
  })
  return plan({
    topology: Object.fromEntries(ordered),
    requests,
    faults,
    readAt: to + finalReadsMs,
    lingerMs: 2000,
  })
}

/** Confirms that there is something to repair. Any program that stays available during the partition meets it. */
const divergenceGoal: CoverageGoal = {
  name: 'each side has a value that the other lacks when the last partition heals',
  isMet(run) {
    const { healedAt } = run
    if (healedAt === undefined) return false
    const staleGroups = run
      .exchanges('broadcast')
      .flatMap(({ node: origin, request, replyEvent: { at } }) => {
        const learned = run.replicas.learned(request.message as number)
        const stale = run.nodes.filter(
          (dest) =>
            run.partitionAt(at, { src: origin, dest }) && (learned.get(dest)?.at ?? healedAt) >= healedAt,
        )
        return stale.join() || []
      })
    return new Set(staleGroups).size > 1
  },
}

/** Three connected hubs, each with a share of the other nodes. No path is longer than three hops. */
function twoLevelTopology(count: number): Topology {
  const nodes = nodeIds(count)
  const isLinked = (a: number, b: number) =>
    a !== b && (Math.max(a, b) < 3 || Math.max(a, b) % 3 === Math.min(a, b))
  return Object.fromEntries(nodes.map((node, a) => [node, nodes.filter((_, b) => isLinked(a, b))]))
}

export const scenarios: Scenario[] = [
  {
    name: 'partitioned-line',
    title: 'Five nodes in a line, partitioned for 10 s; both sides accept writes.',
    seeds: 2,
    coverageGoals: [divergenceGoal],
    plan(rng) {
      const split = { ...drawInterval(rng), sides: splitAt(nodeIds(5), randInt(rng, 2, 3)) }
      return planPartition(rng, { ...split, topology: lineTopology(5), writes: 24, writesAroundHeal: true })
    },
  },
  {
    name: 'partitioned-mesh',
    title: 'A full mesh of five nodes, partitioned for 10 s.',
    coverageGoals: [divergenceGoal],
    plan(rng) {
      const split = { ...drawInterval(rng), sides: splitAt(toShuffled(rng, nodeIds(5)), 2) }
      return planPartition(rng, {
        ...split,
        topology: fullMeshTopology(5),
        writes: 60,
        farSide: 'first',
        writesAroundHeal: true,
      })
    },
  },
  {
    name: 'partitioned-at-startup',
    title: 'Five nodes in a line, partitioned from startup for 2 to 6 s.',
    coverageGoals: [divergenceGoal],
    plan(rng) {
      const split = {
        from: 0,
        to: randInt(rng, 2000, 5999),
        sides: splitAt(nodeIds(5), pickRandom(rng, [1, 4])),
      }
      // The lone node's backlog overflows a queue or a message that holds 100 values, and grows faster than the retry limit.
      return planPartition(rng, { ...split, topology: lineTopology(5), writes: 220 })
    },
  },
  {
    name: 'lossy-grid',
    title: 'A partitioned 5 × 5 grid, with 20% message loss while clients write.',
    coverageGoals: [divergenceGoal],
    // The loss ends with the last write, 3.5 s before the heal, so that a correct program always meets the deadline. If
    // it retries once a second, the grid's 8 hops then take 8.08 s, and a value that waits at the partition has at most
    // 3 left. With continuous loss, four attempts on both links to a corner would fail too often: 0.2^8 = 2.6e-6.
    plan(rng) {
      const split = { ...drawInterval(rng), sides: splitAt(nodeIds(25), pickRandom(rng, [10, 15])) }
      const draft = planPartition(rng, { ...split, topology: gridTopology(5), writes: 16 })
      draft.faults.push({ kind: 'loss', from: 0, to: split.to - 3500, probability: 0.2 })
      return draft
    },
  },
  lookalikeBroadcasts(healWithinMs, (setup) => plan({ ...setup, topology: fullMeshTopology(2) })),
  midExchangeBroadcasts((setup) => plan({ ...setup, topology: fullMeshTopology(2) })),
  // No path is longer than four hops, so a program that retries once a second converges 4.04 s after the last fault.
  generatedScenario({
    // lib/rules/scenarios/run-shapes.ts defines these, and appends `everyFault`.
    runs: [...standardRuns, ...extraRuns],
    faultModel: {
      nodes: { min: 2, max: 25 },
      latency: { kind: 'constant', ms: 10 },
      startMs: { min: 100, max: 3000 },
      partitions: { durationMs: { min: 1000, max: 60_000 }, oneWay: true },
      loss: 0.2,
      valueDeadlineMs: healWithinMs,
    },
    workload(rng, { nodes, phases, slots, endsAt, faultFreeAt }) {
      // A value waits for a round at each hop, so a long line would leave slow gossip no time to converge.
      const shapes =
        nodes.length <= 5
          ? [lineTopology, lineTopology, fullMeshTopology, ...(nodes.length > 3 ? [ringTopology] : [])]
          : [twoLevelTopology]
      const writes = slots.map(({ at, node, item }) => broadcastRequest(at, node, item))
      // A write after the heal can expose a premature ack, but it can also hide a missing retry.
      for (const { to } of rng() < 0.5 ? phases : []) {
        const node = pickRandom(rng, nodes)
        for (const [side, value] of randomDistinctValues(rng, 2).entries())
          writes.push(broadcastRequest(to + (side ? 1 : -1) * drawLogUniform(rng, aroundHealMs), node, value))
      }
      const reads = phases.map(({ to }) => readRequest(to - 100, pickRandom(rng, nodes)))
      return plan({
        topology: pickRandom(rng, shapes)(nodes.length),
        requests: [...writes, ...reads].sort((a, b) => a.at - b.at),
        settleMs: finalReadsMs,
        faultFreeAt,
        until: endsAt + finalReadsMs + 2000,
      })
    },
  }),
  {
    // The writer keeps hearing from its neighbor, which doesn't show that its own messages arrive.
    name: 'one-way',
    title: 'Two nodes. For 10 s, one can receive from the other but not send to it, and it accepts a write.',
    seeds: 2,
    plan(rng, run) {
      const writer = pickInTurn(run.index, nodeIds(2))
      const others = nodeIds(2).filter((node) => node !== writer)
      const { from, to } = drawInterval(rng)
      return plan({
        topology: lineTopology(2),
        requests: randomBroadcasts(rng, [writer], { count: 1, from: from + 100, everyMs: 0 }),
        faults: [partition('one way', from, to, partitionOneWay([writer], others))],
        readAt: to + finalReadsMs,
        lingerMs: 1100,
      })
    },
  },
  {
    // A second path or a later write would hide a repair that is sent only once. Here, each of 24 links has neither,
    // and loses both the flood and the first repair with probability 1/4. A hub would be unfair to random gossip.
    name: 'lost-repair',
    title: 'A binary tree of 25 nodes. One value spreads while half of the messages are lost for 10 s.',
    seeds: 2,
    plan(rng) {
      const faultFreeAt = 10_100
      return plan({
        topology: treeTopology(25, 2),
        requests: randomBroadcasts(rng, ['n1'], { count: 1, from: 200, everyMs: 0 }),
        faults: [{ kind: 'loss', from: 100, to: faultFreeAt, probability: 0.5 }],
        faultFreeAt,
        readAt: faultFreeAt + finalReadsMs,
        lingerMs: 1100,
      })
    },
  },
]

/** A grading also has a run named `limit-<quantity>` for each of task.json's `limits`, except `nodes`, which `lossy-grid` reaches. */
export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  hasPartitions: true,
  plan: (script) =>
    plan({
      ...toBroadcastSetup(script),
      topology: fullMeshTopology(script.nodes.length),
      readAt: script.quietAt + finalReadsMs,
      lingerMs: 1100,
    }),
})
