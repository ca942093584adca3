import { sum } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import {
  countIncompleteValues,
  findMissingCopies,
  listAckedValues,
  measureTimeToCoverage,
} from '../../rules/checks/values/coverage.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import { measureTraffic } from '../../simulator/trace/metrics.ts'
import type { ComparisonMetric } from './comparison.ts'

/** Only acknowledged values and traffic between nodes count, including replies. Traffic during startup doesn't. */
export const broadcastMetrics = {
  messagesPerValue: {
    id: 'messagesPerValue',
    heading: 'messages/value',
    legend: 'Costs per value include idle rounds, so periodic gossip costs more per value at a lower load.',
    unit: 'count',
    winnerLabel: 'fewest messages',
    measure: (run) => measureTraffic(run.index).messages / listAckedValues(run).length,
  },
  bytesPerValue: {
    id: 'bytesPerValue',
    heading: 'bytes/value',
    unit: 'bytes',
    winnerLabel: 'fewest bytes',
    measure: (run) => measureTraffic(run.index).bytes / listAckedValues(run).length,
  },
  halfCoverageTime: {
    id: 'halfMs',
    heading: 'median to half',
    unit: 'ms',
    winnerLabel: 'fastest to half the nodes',
    measure: (run) => measureTimeToCoverage(run, 0.5, 'median'),
  },
  medianLatency: {
    id: 'medianMs',
    heading: 'median to all',
    legend: 'Median to all: the median time for a value to reach every node.',
    unit: 'ms',
    winnerLabel: 'lowest median latency',
    measure: (run) => measureTimeToCoverage(run, 1, 'median'),
  },
  maxLatency: {
    id: 'maxMs',
    heading: 'slowest to all',
    unit: 'ms',
    winnerLabel: 'lowest maximum latency',
    measure: (run) => measureTimeToCoverage(run, 1, 'worst'),
  },
  lostValues: {
    id: 'valuesLost',
    heading: 'incomplete values',
    legend: 'Incomplete values: missing from at least one live node at the end.',
    unit: 'count',
    winnerLabel: 'fewest incomplete values',
    measure: (run) => countIncompleteValues(run),
  },
  missingCopies: {
    id: 'copiesMissing',
    heading: 'copies missing',
    legend: 'Copies missing: one for each value that each node lacks.',
    unit: 'count',
    winnerLabel: 'fewest copies missing',
    measure: (run) => findMissingCopies(run).flat().length,
  },
  convergenceTime: {
    id: 'equalAgainMs',
    heading: 'time to converge',
    legend: 'Time to converge: from the last value or the end of the fault, whichever is later.',
    unit: 'ms',
    winnerLabel: 'fastest convergence',
    measure: measureTimeToConverge,
  },
  catchUpTime: {
    id: 'catchUpMs',
    heading: 'mean time to catch up',
    legend: 'Time to catch up: from a restart until that node has every value again.',
    unit: 'ms',
    winnerLabel: 'fastest to catch up',
    measure: measureTimeToCatchUp,
  },
} satisfies { [name: string]: ComparisonMetric }

/** Bytes sent between `from` and convergence, or undefined if the nodes never converge. */
export function createBytesToConvergeMetric(from: number): ComparisonMetric {
  return {
    id: 'bytesUntilEqual',
    heading: 'bytes to converge',
    legend: 'Bytes to converge: all traffic during the time to converge.',
    unit: 'bytes',
    winnerLabel: 'fewest bytes to converge',
    measure(run) {
      const convergedAt = findConvergenceTime(run)
      return convergedAt === undefined ? undefined : measureTraffic(run.index, from, convergedAt).bytes
    },
  }
}

export function measureBytesPerNodeSecond(run: Run, from: number, to: number): number {
  return measureTraffic(run.index, from, to).bytes / run.trace.plan.nodes.length / ((to - from) / 1000)
}

/** Milliseconds from the last write, heal or restart to convergence. Undefined if the nodes never converge. */
function measureTimeToConverge(run: Run): number | undefined {
  const convergedAt = findConvergenceTime(run)
  if (convergedAt === undefined) return undefined
  const lastWrite = Math.max(...listAckedValues(run).map(({ at }) => at))
  const recoveryTimes = run.trace.events.flatMap((event) =>
    event.kind === 'heal' || (event.kind === 'start' && event.isRestart) ? [event.at] : [],
  )
  return Math.max(0, convergedAt - Math.max(lastWrite, ...recoveryTimes))
}

/** The mean over all restarts. Each node may restart only once, after the last write. */
function measureTimeToCatchUp(run: Run): number | undefined {
  const writes = listAckedValues(run)
  const delays = run
    .events('start')
    .filter(({ isRestart }) => isRestart)
    .map(({ node, at }) => Math.max(...writes.map(({ value }) => findLastArrival(run, node, value))) - at)
  const mean = sum(delays) / delays.length
  return Number.isFinite(mean) ? mean : undefined
}

/** Infinite if the node lacks the value at the end. */
function findLastArrival(run: Run, node: string, value: Value): number {
  const last = run.replicas.spansOf(node, value).at(-1)
  return last === undefined || last.endEvent !== undefined ? Number.POSITIVE_INFINITY : last.startEvent.at
}

/** The time after which every live node always holds every acknowledged value. */
function findConvergenceTime(run: Run): number | undefined {
  const arrivalTimes = listAckedValues(run).flatMap(({ value }) =>
    run.liveNodes.map((node) => findLastArrival(run, node, value)),
  )
  const latest = Math.max(...arrivalTimes)
  return Number.isFinite(latest) ? latest : undefined
}

/** A broadcast run's usual figures, for a debrief. A time is null if the values never reached every live node. */
export function measureBroadcast(run: Run) {
  return {
    messagesPerValue: broadcastMetrics.messagesPerValue.measure(run),
    bytesPerValue: broadcastMetrics.bytesPerValue.measure(run),
    medianMs: broadcastMetrics.medianLatency.measure(run) ?? null,
    maxMs: broadcastMetrics.maxLatency.measure(run) ?? null,
    lostValues: broadcastMetrics.lostValues.measure(run),
    convergenceMs: measureTimeToConverge(run) ?? null,
  }
}

/** The fraction of (acknowledged value, live node) pairs that were delivered by the end of the run. */
export function measureDelivery(run: Run): number {
  const missing = findMissingCopies(run)
  return missing.length === 0 ? 0 : 1 - missing.flat().length / (missing.length * run.index.liveNodes.size)
}
