// `#demos`, an entry point for exercises: design comparisons and the lost-write demo.

export type { Comparison, ComparisonMetric, ComparisonTrial, Contender } from './compare/comparison.ts'
export { bytesPerNodeSecond } from './compare/measurements.ts'
export {
  bytesPerValueMetric,
  bytesToConvergeMetric,
  convergenceTimeMetric,
  halfCoverageTimeMetric,
  lostValuesMetric,
  maxLatencyMetric,
  medianLatencyMetric,
  messagesPerValueMetric,
  missingCopiesMetric,
} from './compare/metrics.ts'
export {
  findRequestedElements,
  lingeringElementsMetric,
  messageSizeMetric,
  missingElementsMetric,
} from './compare/set-metrics.ts'
export {
  buildLostWritePlan,
  countFinalValues,
  countLostWrites,
  type LostWriteParams,
} from './lww/lost-writes.ts'
