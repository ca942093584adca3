import type { Rng } from '../../simulator/random.ts'
import { completeCount, type DataStyle } from './data.ts'
import type { FaultModel, Range } from './fault-model.ts'
import { drawLogUniform, randInt } from './sampling.ts'

/**
 * A run is large in one dimension at most, because its cost is the product of all of them. `wide` has many nodes, and
 * `deep` has many requests. Only `tiny` has long faults. In `steady`, requests come at a constant rate,
 * through a fault and its recovery. In `lossy`, two nodes keep writing under message loss, with no partition or outage.
 */
export type SwarmSize = {
  kind: 'tiny' | 'medium' | 'steady' | 'wide' | 'deep' | 'lossy'
  /** A run with `complete` data writes a few values before its fault, and all the others during it. */
  data: DataStyle
  nodes: number
  requests: number
  /** Whether a deep run's requests all go to a few items. The other deep runs build a backlog of distinct ones. */
  isHot: boolean
  /** Whether every node of a wide run gets one request, and the first node gets the rest. */
  hasBusyNode: boolean
  /** Whether a steady run's load goes to every node, so that no idle peer can make up for a starved one. */
  isEveryNodeBusy: boolean
  /** Whether the first fault lasts nearly as long as the model allows. That's true of one tiny run in every ten runs. */
  hasLongFault: boolean
  maxPhases: number
  /** Limits each fault and each quiet period, unless the model's minimum is longer. */
  maxIntervalMs: number
}

/** Consecutive seeds take turns, so that no grading misses a kind. A failing program usually fails before the first large run. */
const kinds = ['deep', 'tiny', 'tiny', 'tiny', 'tiny', 'wide', 'tiny', 'steady', 'medium', 'tiny'] as const

/** By position in `kinds`. The first runs, which learners watch, are plain. */
const dataStyles: Record<number, DataStyle> = { 3: 'complete', 6: 'unusual', 8: 'unusual', 9: 'ambiguous' }

/** Which run in each hundred is lossy, if the model allows it. No scenario has more runs than that in a grading. */
const lossyRun = 11

const defaultMaxRequests = 600

export function drawSwarmSize(model: FaultModel, rng: Rng, seed: number): SwarmSize {
  const { min, max } = model.nodes
  const { maxRequests = defaultMaxRequests, maxPhases = 4 } = model
  const [turn, position] = [Math.floor(seed / kinds.length), seed % kinds.length]
  // In a larger cluster, other peers would repair a value that one link skips.
  const isLossy = model.loss !== undefined && min <= 2 && seed % 100 === lossyRun
  const kind = isLossy ? 'lossy' : (kinds[position] ?? 'tiny')
  const data = dataStyles[position] ?? 'plain'
  const hasLongFault = position === 4
  const create = (nodes: Range, requests: Range, phases: number, maxIntervalMs: number): SwarmSize => ({
    kind,
    data,
    nodes: randInt(rng, Math.max(min, nodes.min), Math.max(min, Math.min(max, nodes.max))),
    requests: Math.min(maxRequests, drawLogUniform(rng, requests)),
    isHot: kind === 'deep' && turn % (model.hasHotKeys ? 2 : 4) === 0,
    hasBusyNode: false,
    isEveryNodeBusy: false,
    hasLongFault,
    maxPhases: Math.min(maxPhases, phases),
    maxIntervalMs,
  })
  switch (kind) {
    case 'tiny':
      if (data === 'complete')
        return create({ min: min + 1, max: min + 2 }, { min: completeCount, max: completeCount }, 1, 4000)
      // A program may give up on a silent peer only if it has several others.
      if (hasLongFault && model.partitions && turn % 10 === 0)
        return create({ min: Math.min(max, 5), max: 5 }, { min: 6, max: 12 }, 1, Infinity)
      if (hasLongFault) return create({ min, max: min + 1 }, { min: 1, max: 12 }, 2, Infinity)
      // That run and the limit runs cover long partitions and idle time. What a restart tests depends on the downtime.
      return create({ min, max: min + 2 }, { min: 1, max: 12 }, maxPhases, model.crashes ? Infinity : 12_000)
    case 'medium':
      return create({ min: Math.min(max, 4), max: 9 }, { min: 12, max: 120 }, maxPhases, 5000)
    case 'steady': {
      const size = create({ min: Math.min(max, 6), max: 8 }, { min: 35, max: 50 }, 1, 4000)
      const isEveryNodeBusy = model.valueDeadlineMs !== undefined && (turn % 2 === 1 || max <= 3)
      return isEveryNodeBusy ? { ...size, isEveryNodeBusy, nodes: min } : size
    }
    case 'lossy':
      return create({ min: 2, max: 2 }, { min: maxRequests, max: maxRequests }, 1, 3000)
    case 'wide': {
      // From 10 nodes, IDs sort differently as strings and as numbers. From 11, "n1" + "11" equals "n11" + "1".
      const isFirst = turn % 10 === 0
      const fewest = isFirst && model.reachesMaxNodes ? max : Math.min(max, 11)
      const size = create({ min: fewest, max: isFirst ? max : 14 }, { min: 8, max: 40 }, 2, 2000)
      const hasBusyNode = turn % 2 === 0
      return hasBusyNode ? { ...size, hasBusyNode, requests: Math.min(maxRequests, size.nodes + 12) } : size
    }
    case 'deep': {
      // A large backlog can set off a full sync, which hides what a moderate one exposes.
      if (turn % 4 >= 2) return create({ min, max: min + 1 }, { min: 100, max: 150 }, 1, 6000)
      // Bounded buffers and slow drains fail first at the limit itself.
      const fewest = rng() < 0.5 ? maxRequests : Math.ceil(0.55 * maxRequests)
      return create({ min, max: min + 1 }, { min: fewest, max: maxRequests }, 1, 4000)
    }
  }
}
