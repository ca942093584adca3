import type { SetWorkload } from '../../grading/checks/values/set-workload.ts'
import type { ComparisonMetric } from './comparison.ts'
import {
  bytesPerValue,
  bytesToConverge,
  countLostValues,
  countMissingCopies,
  messagesPerValue,
  timeToConverge,
  timeToCoverage,
} from './measurements.ts'

// The figures that most comparisons show, for values that come in and are read as the workload says.

export function messagesPerValueMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => messagesPerValue(run, workload)
  return {
    id: 'messagesPerValue',
    head: 'messages/value',
    unit: 'count',
    winnerLabel: 'fewest messages',
    measure,
  }
}

export function bytesPerValueMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => bytesPerValue(run, workload)
  return { id: 'bytesPerValue', head: 'bytes/value', unit: 'bytes', winnerLabel: 'fewest bytes', measure }
}

/** In the middle of all values: until half of the nodes know one. */
export function halfCoverageTimeMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 0.5, 'median')
  return { id: 'halfMs', head: 'half know', unit: 'ms', winnerLabel: 'soonest at half of the nodes', measure }
}

/** In the middle of all values: until all nodes know one. */
export function medianLatencyMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 1, 'median')
  return { id: 'medianMs', head: 'all know', unit: 'ms', winnerLabel: 'soonest everywhere', measure }
}

/** Of all values the slowest: until all nodes know it. */
export function maxLatencyMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 1, 'worst')
  return { id: 'maxMs', head: 'maximum', unit: 'ms', winnerLabel: 'soonest everywhere at the worst', measure }
}

export function lostValuesMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => countLostValues(run, workload)
  return { id: 'valuesLost', head: 'values lost', unit: 'count', winnerLabel: 'fewest values lost', measure }
}

export function missingCopiesMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => countMissingCopies(run, workload)
  return {
    id: 'copiesMissing',
    head: 'copies missing',
    unit: 'count',
    winnerLabel: 'fewest copies missing',
    measure,
  }
}

export function convergenceTimeMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToConverge(run, workload)
  return { id: 'equalAgainMs', head: 'equal again', unit: 'ms', winnerLabel: 'soonest equal again', measure }
}

/** Bytes from this moment on until all nodes hold the same. */
export function bytesToConvergeMetric(workload: SetWorkload, from: number): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => bytesToConverge(run, workload, from)
  const best = 'fewest bytes until equal'
  return { id: 'bytesUntilEqual', head: 'bytes until equal', unit: 'bytes', winnerLabel: best, measure }
}
