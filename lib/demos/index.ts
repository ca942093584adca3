// `#demos`, an entry point for exercises: design comparisons and the lost-write demo.

export { broadcastMetrics, createBytesToConvergeMetric } from './compare/broadcast-metrics.ts'
export type { Comparison, ComparisonMetric, ComparisonTrial, Contender } from './compare/comparison.ts'
export { createHalvesFault } from './compare/halves.ts'
export { createRumorMetrics } from './compare/rumor-metrics.ts'
export {
  findRequestedElements,
  lingeringElementsMetric,
  messageSizeMetric,
  missingElementsMetric,
} from './compare/set-metrics.ts'
export { tallyItems } from './lww/cart.ts'
export {
  buildLostWritePlan,
  countFinalCarts,
  type LostWriteParams,
  lossWorkload,
} from './lww/lost-writes.ts'
export { toLwwKvPlan } from './lww/lww-kv.ts'
