import {
  countIncompleteValues,
  findMissingCopies,
  listAckedValues,
  measureTimeToCatchUp,
  measureTimeToConverge,
  measureTraffic,
  summarizeLatency,
} from '../../rules/checks/values/metrics.ts'
import type { ComparisonMetric } from './comparison.ts'

/** Only acknowledged values and traffic between nodes count, including replies. Traffic during startup doesn't. */
export const broadcastMetrics = {
  messagesPerValue: {
    id: 'messagesPerValue',
    heading: 'messages/value',
    legend: 'Costs per value include idle rounds, so periodic gossip costs more per value at a lower load.',
    unit: 'count',
    measure: (run) => measureTraffic(run).messages / listAckedValues(run).length,
  },
  bytesPerValue: {
    id: 'bytesPerValue',
    heading: 'bytes/value',
    unit: 'bytes',
    measure: (run) => measureTraffic(run).bytes / listAckedValues(run).length,
  },
  halfCoverageTime: {
    id: 'halfMs',
    heading: 'median to half',
    unit: 'ms',
    measure: (run) => summarizeLatency(run, { fraction: 0.5 }).medianMs,
  },
  medianLatency: {
    id: 'medianMs',
    heading: 'median to all',
    legend: 'Median to all: the median time for a value to reach every node.',
    unit: 'ms',
    measure: (run) => summarizeLatency(run).medianMs,
  },
  maxLatency: {
    id: 'maxMs',
    heading: 'slowest to all',
    unit: 'ms',
    measure: (run) => summarizeLatency(run).maxMs,
  },
  lostValues: {
    id: 'valuesLost',
    heading: 'incomplete values',
    legend: 'Incomplete values: missing from at least one live node at the end.',
    unit: 'count',
    measure: (run) => countIncompleteValues(run),
  },
  missingCopies: {
    id: 'copiesMissing',
    heading: 'copies missing',
    legend: 'Copies missing: one for each value that each node lacks.',
    unit: 'count',
    measure: (run) => findMissingCopies(run).flat().length,
  },
  convergenceTime: {
    id: 'equalAgainMs',
    heading: 'time to converge',
    legend: 'Time to converge: from the last value or the end of the fault, whichever is later.',
    unit: 'ms',
    measure: measureTimeToConverge,
  },
  catchUpTime: {
    id: 'catchUpMs',
    heading: 'mean time to catch up',
    legend: 'Time to catch up: from a restart until that node has every value again.',
    unit: 'ms',
    measure: measureTimeToCatchUp,
  },
} satisfies { [name: string]: ComparisonMetric }

/** Bytes sent between `from` and convergence, or null if the nodes never converge. */
export function createBytesToConvergeMetric(from: number): ComparisonMetric {
  return {
    id: 'bytesUntilEqual',
    heading: 'bytes to converge',
    legend: 'Bytes to converge: all traffic during the time to converge.',
    unit: 'bytes',
    measure(run) {
      const ms = measureTimeToConverge(run, from)
      return ms === null ? null : measureTraffic(run, from, from + ms).bytes
    },
  }
}
