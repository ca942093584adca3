import type { ObserverConfig } from '../../simulator/trace/plan.ts'
import type { FaultModel } from './fault-model.ts'
import { nodeIds } from './topologies.ts'

// Shared settings for the replicated-set tasks.

export const replicaIds = nodeIds(5)

export const elementsObserver: ObserverConfig = {
  request: { type: 'read' },
  reply: 'read_ok',
  field: 'elements',
}

/**
 * An update must reach every replica within this time of its ack or of the last heal. Gossiping to one random peer
 * every 200 ms gives 25 rounds. With five nodes and 20% loss, an element then misses some node with probability
 * 6.5e-9 (see `solveInfectForever`), so over 40 elements a correct program fails less than once in a million.
 */
export const convergeWithinMs = 5000

/** The deadline for replying to a client, even during a partition. */
export const replyWithinMs = 100

export const replicaLossRate = 0.2

/**
 * The limits of generated runs. Loss stops before the last deadline starts, which keeps 25 nodes fair: after 25 rounds of
 * pushing to one random peer, an update has missed some node with a probability of about 25 × e^-20, or 5e-8.
 */
export const replicaFaultModel = {
  nodes: { min: 2, max: 25 },
  latency: { kind: 'uniform', min: 5, max: 20 },
  startMs: { min: 600, max: 1500 },
  maxPhases: 2,
  partitions: { durationMs: { min: 300, max: 60_000 }, oneWay: true },
  loss: replicaLossRate,
  duplicate: 0.1,
  reorder: { probability: 0.2, maxDelayMs: 200 },
} satisfies FaultModel

/** Allows all-to-all gossip 20 times per second, even among 32 isolated nodes. */
export const replicaCaps = { messages: 40_000 }

/** For `definePlans`: clients read every replica just after the convergence deadline, and then the run ends. */
export const replicaDefaults = {
  nodes: replicaIds,
  observe: elementsObserver,
  caps: replicaCaps,
  settleMs: convergeWithinMs + 100,
  lingerMs: 400,
}
