import {
  basicRuns,
  definePlans,
  drawLogUniform,
  type FaultModel,
  generatedScenario,
  type LimitRuns,
  nodeIds,
  partition,
  partitionBetween,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  replaceShapes,
  type Scenario,
  type Swarm,
  times,
  toShuffled,
} from '#scenarios'
import type { Contract, Fault } from '#trace'
import { dropWithinMs, rejoinWithinMs, suspicionMs } from './checks.ts'

const columns = ['node', 'state', 'incarnation']

export const contract: Contract = { members: {} }
export const replySchemas: ReplySchemas = {
  members: { type: 'members_ok', fields: { members: 'objects' }, items: { members: columns } },
}
const observe = { request: { type: 'members' }, reply: 'members_ok', field: 'members', columns }

const latency = { kind: 'uniform', min: 10, max: 50 } as const
export const plan = definePlans({ contract, observe, latency, chart: { kind: 'members' }, lingerMs: 200 })

/** For the runs that allow no suspicion, because a node that starts late could rightly be suspected. */
const lockstep = { startSpreadMs: 0 }

const stallMs = 4000
/** Long enough for a restarted node to rejoin before the next fault. */
const recoveryMs = rejoinWithinMs + 1000

const network = {
  // Stays below 50 ms, so that a constant latency can't tie with a timeout of exactly one round trip.
  latency: { ...latency, max: 49 },
  startMs: { min: 500, max: 3000 },
}

/** Each fault is followed by time to recover. */
const outages = {
  ...network,
  maxPhases: 2,
  pauses: { durationMs: { min: 2000, max: 3000 } },
  crashes: { maxCount: 2, downMs: { min: 5000, max: 40_000 } },
  gapMs: { min: recoveryMs, max: recoveryMs + 2000 },
} satisfies Partial<FaultModel>

/** The last node to fail later crashes permanently, because leftover state from its recovery can hide that crash. */
function drawFinalCrash(rng: Rng, { nodes, phases, endsAt }: Swarm): Fault[] {
  const node = nodes.find((other) => !phases.at(-1)?.liveNodes.includes(other)) ?? pickRandom(rng, nodes)
  return [{ kind: 'crash', node, at: endsAt + recoveryMs }]
}

/** Twelve nodes crash, three at a time, so that the updates of one wave fit in a message. The last three stay down. */
function drawRollingRestart(rng: Rng, { nodes, endsAt }: Swarm): Fault[] {
  const victims = toShuffled(rng, nodes)
  const faults: Fault[] = []
  let at = endsAt
  for (let wave = 1; wave <= 4; wave++) {
    const restartAt = at + drawLogUniform(rng, { min: 5000, max: 15_000 })
    for (const node of victims.splice(0, 3))
      faults.push({ kind: 'crash', node, at, ...(wave < 4 && { restartAt }) })
    at = restartAt + recoveryMs
  }
  return faults
}

const findLastCrashAt = (faults: Fault[]) =>
  Math.max(...faults.flatMap((fault) => (fault.kind === 'crash' ? fault.at : [])))

function planUntilLastDrop(_: Rng, { nodes, network }: Swarm) {
  return plan({ nodes, readAt: findLastCrashAt(network.faults) + dropWithinMs })
}

const stallFrom = (node: string, from: number): Fault => ({ kind: 'pause', node, from, to: from + stallMs })

/**
 * Twenty nodes restart, five at a time, which leaves more changed entries than fit in a message. Restarts do that without
 * risk to a correct program, because it may drop a node that has crashed. The other five nodes then stall in pairs.
 */
function planStallsAfterRestarts(rng: Rng) {
  const nodes = nodeIds(25)
  const shuffled = toShuffled(rng, nodes)
  const restarted = shuffled.slice(0, 20)
  const live = shuffled.slice(20)
  const restarts = restarted.map((node, index): Fault => {
    const at = 500 + 4000 * Math.floor(index / 5)
    return { kind: 'crash', node, at, restartAt: at + 3900 }
  })
  // The restarts are old news by then.
  const firstStallAt = 25_000
  // A node that stalled sooner could still be waiting for the last pair's refutations, and resume too late for them.
  const everyMs = suspicionMs + 2000
  // If old updates crowd out refutations, a little under half of the stalls end in a drop.
  const pairCount = 6
  const stalls = times(2 * pairCount, (index) =>
    stallFrom(live[index % live.length] as string, firstStallAt + everyMs * Math.floor(index / 2)),
  )
  return plan({ nodes, faults: [...restarts, ...stalls], readAt: firstStallAt + everyMs * pairCount + 2000 })
}

/** The node stalls and loses the messages that `peer` sends meanwhile, so it resumes with an outdated list. */
const fallBehind = (node: string, peer: string, from: number): Fault[] => [
  // The link comes first, so that it heals before the node resumes.
  partition('one link', from, from + stallMs, partitionBetween([node], [peer])),
  stallFrom(node, from),
]

/**
 * The node is dropped, restarts, and has just refuted the drop at `rejoinedAt`. Many designs gossip "alive" only while
 * it's recent news. The drop also shows that the program's suspicions can run out.
 */
function drawRejoin(rng: Rng, node: string): { outage: Fault; rejoinedAt: number } {
  const restartAt = randInt(rng, 16_000, 17_000)
  return {
    outage: { kind: 'crash', node, at: 500, restartAt },
    rejoinedAt: restartAt + randInt(rng, 3000, 4500),
  }
}

/** Every node but one crashes for good. In a larger cluster, a peer's drop would hide a suspicion that never runs out. */
function planLoneSurvivor(nodes: string[], faults: Fault[]) {
  return plan({ nodes, faults, readAt: findLastCrashAt(faults) + dropWithinMs })
}

export const scenarios: Scenario[] = [
  {
    name: 'fault-free',
    title: '20 nodes, no faults.',
    plan: () => plan({ nodes: nodeIds(20), readAt: 15_000, ...lockstep }),
  },
  {
    name: 'broken-link',
    title: 'Eight nodes with one broken link.',
    plan(rng) {
      const [a = '', b = ''] = toShuffled(rng, nodeIds(8))
      // The probability that no ping uses this link is (6/7)^58, about 10⁻⁴.
      const faults = [partition('one link', 0, 31_000, partitionBetween([a], [b]))]
      return plan({ nodes: nodeIds(8), faults, readAt: 30_000, ...lockstep })
    },
  },
  {
    name: 'stall',
    title: 'Twelve nodes; one stalls for 4 s.',
    plan(rng) {
      const from = randInt(rng, 2000, 3000)
      const stall: Fault = { kind: 'pause', node: pickRandom(rng, nodeIds(12)), from, to: from + stallMs }
      return plan({ nodes: nodeIds(12), faults: [stall], readAt: stall.to + suspicionMs + 1000 })
    },
  },
  {
    name: 'crash',
    title: '24 nodes; five crash at once and restart 33 s later. Then they crash and restart again.',
    // Their updates compete for space in messages, and a node that misses one rarely hears from its subject in time.
    plan(rng) {
      const first = randInt(rng, 1000, 2000)
      const second = first + dropWithinMs + 1000 + recoveryMs
      const faults = toShuffled(rng, nodeIds(24))
        .slice(0, 5)
        .flatMap((node): Fault[] => [
          { kind: 'crash', node, at: first, restartAt: second - recoveryMs },
          { kind: 'crash', node, at: second, restartAt: second + recoveryMs },
        ])
      return plan({ nodes: nodeIds(24), faults, readAt: second + recoveryMs + rejoinWithinMs })
    },
  },
  {
    name: 'several-clients',
    title: "Two nodes; n2 crashes between two clients' requests to n1, which have the same msg_id.",
    plan() {
      const requests = [500, 2000 + dropWithinMs].map((at) => ({ at, node: 'n1', body: observe.request }))
      return plan({ nodes: nodeIds(2), requests, faults: [{ kind: 'crash', node: 'n2', at: 1000 }] })
    },
  },
  // Loss needs 4 to 6 nodes. Fewer have too few helpers, and with more, a refutation sometimes spreads too slowly.
  generatedScenario({
    name: 'generated-stalls',
    runs: ['small', 'small', 'allValues', 'long', 'large', 'unusualValues'],
    faultModel: {
      ...network,
      nodes: { min: 4, max: 6 },
      maxPhases: 6,
      pauses: { durationMs: { min: 2500, max: stallMs } },
      // A node needs about 5 s between stalls to learn of a suspicion and spread its refutation.
      gapMs: { min: 5000, max: 8000 },
      loss: 0.05,
    },
    // A second node stalls at the same time.
    extraFaults: (rng, { phases }) =>
      phases.flatMap(({ fault, liveNodes }) => (fault ? { ...fault, node: pickRandom(rng, liveNodes) } : [])),
    workload: (_, { nodes, endsAt }) => plan({ nodes, readAt: endsAt + suspicionMs + 1000 }),
  }),
  generatedScenario({
    name: 'generated-crashes',
    runs: ['small', 'small', 'allValues', 'long'],
    faultModel: { ...outages, nodes: { min: 4, max: 6 }, loss: 0.05 },
    extraFaults: drawFinalCrash,
    workload: planUntilLastDrop,
  }),
  generatedScenario({
    name: 'generated-small',
    runs: basicRuns,
    faultModel: { ...outages, nodes: { min: 2, max: 3 } },
    extraFaults: drawFinalCrash,
    workload: planUntilLastDrop,
  }),
  // These runs are long, so a grading has only one.
  generatedScenario({
    name: 'generated-rolling',
    runs: ['small'],
    faultModel: { ...network, nodes: { min: 12, max: 25 }, maxPhases: 1 },
    extraFaults: drawRollingRestart,
    workload: planUntilLastDrop,
  }),
  generatedScenario({
    name: 'generated-broken-link',
    runs: replaceShapes(basicRuns, { large: 'largest' }),
    faultModel: { ...network, nodes: { min: 3, max: 25 }, maxPhases: 1 },
    extraFaults(rng, { nodes, endsAt }) {
      const [a = '', b = ''] = toShuffled(rng, nodes)
      return [partition('one link', randInt(rng, 0, endsAt), endsAt + 12_000, partitionBetween([a], [b]))]
    },
    workload: (_, { nodes, endsAt }) => plan({ nodes, readAt: endsAt + 13_000, ...lockstep }),
  }),
  {
    name: 'accuser-crashes',
    title:
      'Three nodes; one crashes while another stalls. The third has time to suspect it, and then crashes too.',
    // The stall keeps the survivor from noticing the crash first, so it hears of the suspicion secondhand.
    seeds: 5,
    plan(rng) {
      const [member = '', accuser = '', survivor = ''] = toShuffled(rng, nodeIds(3))
      const at = randInt(rng, 1000, 2000)
      return planLoneSurvivor(nodeIds(3), [
        stallFrom(survivor, at - 200),
        { kind: 'crash', node: member, at },
        { kind: 'crash', node: accuser, at: at + stallMs + 1000 },
      ])
    },
  },
  {
    name: 'stale-suspect',
    title: 'Two nodes; one restarts, stalls behind a broken link, and crashes just after it resumes.',
    seeds: 2,
    // Its last ping still says that it's alive, at the incarnation that its peer suspects.
    plan(rng) {
      const [member = '', survivor = ''] = toShuffled(rng, nodeIds(2))
      const { outage, rejoinedAt } = drawRejoin(rng, member)
      return planLoneSurvivor(nodeIds(2), [
        outage,
        ...fallBehind(member, survivor, rejoinedAt),
        { kind: 'crash', node: member, at: rejoinedAt + stallMs + 5 },
      ])
    },
  },
  {
    name: 'stale-peer',
    title:
      'Three nodes; one crashes while another stalls behind a broken link. That one resumes, and then crashes too.',
    // In some runs, the survivor suspects the member too late, or tells the peer before it hears from it.
    seeds: 6,
    plan(rng) {
      const [member = '', peer = '', survivor = ''] = toShuffled(rng, nodeIds(3))
      const { outage, rejoinedAt } = drawRejoin(rng, member)
      return planLoneSurvivor(nodeIds(3), [
        outage,
        { kind: 'crash', node: member, at: rejoinedAt },
        ...fallBehind(peer, survivor, rejoinedAt),
        { kind: 'crash', node: peer, at: rejoinedAt + stallMs + 1000 },
      ])
    },
  },
  {
    name: 'restarted-suspect',
    title: 'Two nodes; one restarts twice, stalls behind a broken link, and crashes just after it resumes.',
    // It has forgotten its refutation, so its last ping has a lower incarnation than the one that its peer suspects.
    plan(rng) {
      const [member = '', survivor = ''] = toShuffled(rng, nodeIds(2))
      const { outage, rejoinedAt } = drawRejoin(rng, member)
      const restartAt = rejoinedAt + 500
      return planLoneSurvivor(nodeIds(2), [
        outage,
        { kind: 'crash', node: member, at: rejoinedAt, restartAt },
        ...fallBehind(member, survivor, restartAt + 1),
        { kind: 'crash', node: member, at: restartAt + stallMs + 5 },
      ])
    },
  },
  {
    name: 'old-updates',
    title: '25 nodes; 20 of them restart, five at a time. Then the others stall for 4 s, two at a time.',
    plan: planStallsAfterRestarts,
  },
]

const limitNodes = nodeIds(4)

type Outage = { node: string; at: number; downMs: number }

/**
 * After these outages and time to rejoin, the same nodes crash permanently, which shows whether the others still detect
 * a failure after running for so long.
 */
function planOutages(outages: Outage[]) {
  const faults = outages.map(
    ({ node, at, downMs }) => ({ kind: 'crash', node, at, restartAt: at + downMs }) as const,
  )
  const at = (faults.at(-1)?.restartAt ?? 0) + recoveryMs + suspicionMs
  const victims = [...new Set(outages.map(({ node }) => node))]
  return plan({
    nodes: limitNodes,
    faults: [...faults, ...victims.map((node): Fault => ({ kind: 'crash', node, at }))],
    readAt: at + dropWithinMs,
  })
}

export const limitRuns: LimitRuns = {
  // Each stall ends in a refutation, which raises the node's incarnation.
  stalls: {
    judgedAs: 'generated-stalls',
    plan(count) {
      const everyMs = stallMs + 8000
      const faults = times(
        count,
        (index): Fault => ({
          kind: 'pause',
          node: 'n2',
          from: 2000 + index * everyMs,
          to: 2000 + index * everyMs + stallMs,
        }),
      )
      return plan({ nodes: limitNodes, faults, readAt: count * everyMs + suspicionMs })
    },
  },
  restarts: {
    judgedAs: 'generated-small',
    plan(count) {
      const downMs = 15_000
      return planOutages(
        times(count, (index) => ({ node: 'n2', at: 2000 + index * (downMs + recoveryMs), downMs })),
      )
    },
  },
  // The nodes have all met before the first crash. n2 restarts first, and lists n4, which its peers dropped long ago.
  downtime: {
    judgedAs: 'generated-small',
    plan: (seconds) =>
      planOutages(
        ['n2', 'n4'].map((node, index) => ({ node, at: (index + 1) * recoveryMs, downMs: 1000 * seconds })),
      ),
  },
}
