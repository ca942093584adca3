import type { Rng } from '../../simulator/random.ts'
import { completeCount, type DataStyle } from './data.ts'
import type { FaultModel, Range } from './fault-model.ts'
import { drawLogUniform, randInt } from './sampling.ts'

/**
 * A run is large in one dimension at most, because its cost is the product of all of them. `wide` has many nodes, and
 * `deep` has many requests. Only `tiny` and `medium` last long. In `steady`, one node gets requests at a constant rate,
 * through a fault and its recovery.
 */
export type SwarmSize = {
  kind: 'tiny' | 'medium' | 'steady' | 'wide' | 'deep'
  /** A run with `complete` data writes a few values before its fault, and all the others during it. */
  data: DataStyle
  nodes: number
  requests: number
  /** Whether a deep run's requests all go to a few items. The other deep runs build a backlog of distinct ones. */
  isHot: boolean
  /** Whether every node of a wide run gets one request, and the first node gets the rest. */
  hasBusyNode: boolean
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

const defaultMaxRequests = 600

export function drawSwarmSize(model: FaultModel, rng: Rng, seed: number): SwarmSize {
  const { min, max } = model.nodes
  const { maxRequests = defaultMaxRequests, maxPhases = 4 } = model
  const kind = kinds[seed % kinds.length] ?? 'tiny'
  const data = dataStyles[seed % kinds.length] ?? 'plain'
  const create = (nodes: Range, requests: Range, phases: number, maxIntervalMs: number): SwarmSize => ({
    kind,
    data,
    nodes: randInt(rng, Math.max(min, nodes.min), Math.max(min, Math.min(max, nodes.max))),
    requests: Math.min(maxRequests, drawLogUniform(rng, requests)),
    isHot: kind === 'deep' && Math.floor(seed / kinds.length) % (model.hasHotKeys ? 2 : 4) === 0,
    hasBusyNode: false,
    hasLongFault: seed % kinds.length === 4,
    maxPhases: Math.min(maxPhases, phases),
    maxIntervalMs,
  })
  switch (kind) {
    case 'tiny':
      if (data === 'complete')
        return create({ min: min + 1, max: min + 2 }, { min: completeCount, max: completeCount }, 1, 4000)
      return create({ min, max: min + 2 }, { min: 1, max: 12 }, maxPhases, Infinity)
    case 'medium':
      return create({ min: Math.min(max, 4), max: 9 }, { min: 12, max: 120 }, maxPhases, 20_000)
    case 'steady':
      return create({ min: Math.min(max, 6), max: 8 }, { min: 35, max: 50 }, 1, 4000)
    case 'wide': {
      // From 10 nodes, IDs sort differently as strings and as numbers. From 11, "n1" + "11" equals "n11" + "1".
      const isFirst = Math.floor(seed / kinds.length) % 10 === 0
      const fewest = isFirst && model.reachesMaxNodes ? max : Math.min(max, 11)
      const size = create({ min: fewest, max }, { min: 8, max: 40 }, 2, 2000)
      const hasBusyNode = Math.floor(seed / kinds.length) % 2 === 0
      return hasBusyNode ? { ...size, hasBusyNode, requests: Math.min(maxRequests, size.nodes + 12) } : size
    }
    case 'deep': {
      // Bounded buffers and slow drains fail first at the limit itself.
      const fewest = rng() < 0.5 ? maxRequests : Math.ceil(0.55 * maxRequests)
      return create({ min, max: min + 1 }, { min: fewest, max: maxRequests }, 1, 8000)
    }
  }
}
