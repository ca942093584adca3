// Runs the calculator's default model in the simulator, so that a learner can watch a run beside its prediction.

import type { PlainGossip } from '../../rules/grader/grader.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import type { NodeHost, ProgramInstance } from '../../simulator/cluster/program.ts'
import { createMemoryRecorder } from '../../simulator/cluster/recorder.ts'
import { Simulation } from '../../simulator/cluster/simulate.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { solveDelivery } from '../../theory/delivery.ts'
import type { ReachStats } from '../../theory/exact/gossip-params.ts'
import { findMinRounds } from '../../theory/minimum-rounds.ts'
import { PeerSampler } from '../../theory/peer-sampler.ts'

/** The largest settings. A run blocks the UI until it has reached every node, so it has to be short. */
export const gossipLimits: PlainGossip = { nodes: 1000, fanout: 30, loss: 0.5 }

/** The calculator's default probability of reaching every node. */
export const gossipTarget = 0.99

type RoundCounts = Record<'sends' | 'arrivals' | 'duplicates' | 'drops', number>

export type GossipRun = {
  gossip: PlainGossip
  seed: number
  /** From round 0, in which only the source has the value, until every node has it. */
  rounds: RoundCounts[]
  /** The calculator's result for each of those rounds, and for any more that `gossipTarget` needs. */
  predictions: ReachStats[]
}

export function runGossip(gossip: PlainGossip, seed: number): GossipRun {
  const rounds = simulateGossipRounds(gossip, seed)
  const setting = { ...gossip, crashed: 0, model: 'forever' } as const
  const toTarget = findMinRounds({ ...setting, target: gossipTarget })
  const coversRun = toTarget.delivery.byRound.length >= rounds.length
  const { delivery } = coversRun ? toTarget : solveDelivery({ ...setting, rounds: rounds.length - 1 })
  return { gossip, seed, rounds, predictions: delivery.byRound }
}

const source = 'n1'
const intervalMs = 100

/** The rounds are synchronous, because the nodes start together and every message arrives before the next round. */
function simulateGossipRounds({ nodes, fanout, loss }: PlainGossip, seed: number): RoundCounts[] {
  const plan: Plan = {
    scenario: 'plain-gossip',
    seed,
    nodes: nodeIds(nodes),
    startSpreadMs: 0,
    latency: { kind: 'constant', ms: 10 },
    loss,
    faults: [],
    operations: [],
    contract: {},
    until: intervalMs,
    caps: { messages: Infinity, events: Infinity, bytes: Infinity },
  }
  const recorder = createMemoryRecorder()
  const simulation = new Simulation(plan, { create: (host) => createPushNode(host, fanout) }, recorder)
  simulation.run()

  const informed = new Set([source])
  const rounds: RoundCounts[] = [{ sends: 0, arrivals: 1, duplicates: 0, drops: 0 }]
  while (informed.size < nodes) {
    const firstEvent = recorder.events.length
    const end = simulation.extend({ until: (rounds.length + 1) * intervalMs, faults: [], operations: [] })
    if (end.kind !== 'finished') throw new Error(`Plain gossip ended early: ${end.kind}`)
    rounds.push(countRound(recorder.events.slice(firstEvent), informed))
  }
  return rounds
}

/** Counts one round's messages, and adds their receivers to `informed`. */
function countRound(events: TraceEvent[], informed: Set<string>): RoundCounts {
  const deliveries = events.filter((event) => event.kind === 'deliver')
  const informedBefore = informed.size
  for (const { dest } of deliveries) informed.add(dest)
  const arrivals = informed.size - informedBefore
  return {
    sends: events.filter(({ kind }) => kind === 'send').length,
    arrivals,
    duplicates: deliveries.length - arrivals,
    drops: events.filter(({ kind }) => kind === 'drop').length,
  }
}

/** A node that pushes the value to random peers in every round, once it has it. It's our code, so it needs no sandbox. */
function createPushNode(host: NodeHost, fanout: number): ProgramInstance {
  const position = host.nodeIds.indexOf(host.id)
  const sampler = new PeerSampler(host.nodeIds.length, fanout, host.random)
  let hasValue = host.id === source
  return {
    start: () => void host.setTimer(0, intervalMs),
    receive() {
      hasValue = true
    },
    fireTimer(timer) {
      host.setTimer(timer + 1, intervalMs)
      if (!hasValue) return
      sampler.pick(position, fanout)
      for (const peer of sampler.picked)
        host.send(host.nodeIds[peer] as string, { type: 'gossip' }, 0, undefined, undefined)
    },
    query() {},
    drainMicrotasks() {},
    captureStack: () => '',
  }
}
