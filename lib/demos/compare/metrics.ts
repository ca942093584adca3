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

export function messagesPerValueMetric(workload: SetWorkload): ComparisonMetric {
  return {
    id: 'messagesPerValue',
    heading: 'messages/value',
    unit: 'count',
    winnerLabel: 'fewest messages',
    measure: (run) => messagesPerValue(run, workload),
  }
}

export function bytesPerValueMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => bytesPerValue(run, workload)
  return { id: 'bytesPerValue', heading: 'bytes/value', unit: 'bytes', winnerLabel: 'fewest bytes', measure }
}

export function halfCoverageTimeMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 0.5, 'median')
  return { id: 'halfMs', heading: 'to half', unit: 'ms', winnerLabel: 'fastest to half the nodes', measure }
}

/** The median time for a value to reach every node. */
export function medianLatencyMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 1, 'median')
  return { id: 'medianMs', heading: 'latency', unit: 'ms', winnerLabel: 'lowest median latency', measure }
}

export function maxLatencyMetric(workload: SetWorkload): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => timeToCoverage(run, workload, 1, 'worst')
  return { id: 'maxMs', heading: 'maximum', unit: 'ms', winnerLabel: 'lowest maximum latency', measure }
}

export function lostValuesMetric(workload: SetWorkload): ComparisonMetric {
  return {
    id: 'valuesLost',
    heading: 'values lost',
    unit: 'count',
    winnerLabel: 'fewest values lost',
    measure: (run) => countLostValues(run, workload),
  }
}

export function missingCopiesMetric(workload: SetWorkload): ComparisonMetric {
  return {
    id: 'copiesMissing',
    heading: 'copies missing',
    unit: 'count',
    winnerLabel: 'fewest copies missing',
    measure: (run) => countMissingCopies(run, workload),
  }
}

export function convergenceTimeMetric(workload: SetWorkload): ComparisonMetric {
  return {
    id: 'equalAgainMs',
    heading: 'convergence',
    unit: 'ms',
    winnerLabel: 'fastest convergence',
    measure: (run) => timeToConverge(run, workload),
  }
}

export function bytesToConvergeMetric(workload: SetWorkload, from: number): ComparisonMetric {
  const measure: ComparisonMetric['measure'] = (run) => bytesToConverge(run, workload, from)
  const winnerLabel = 'fewest bytes to converge'
  return { id: 'bytesUntilEqual', heading: 'bytes to converge', unit: 'bytes', winnerLabel, measure }
}
