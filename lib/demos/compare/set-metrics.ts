import type { Run } from '../../rules/checks/run.ts'
import { measureTraffic } from '../../rules/checks/values/metrics.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { ComparisonMetric } from './comparison.ts'

/** Counts the given elements that some live node still holds at the end. */
export function lingeringElementsMetric(elements: (run: Run) => Value[]): ComparisonMetric {
  return {
    id: 'stillThere',
    heading: 'still present after remove',
    legend: 'Still present after remove: counts only the elements that no client added again.',
    unit: 'count',
    measure: (run) =>
      elements(run).filter((element) => run.replicas.nodesMissing(element).length < run.liveNodes.length)
        .length,
  }
}

/** Counts the given elements that some live node lacks at the end. */
export function missingElementsMetric(heading: string, elements: (run: Run) => Value[]): ComparisonMetric {
  return {
    id: 'gone',
    heading,
    unit: 'count',
    measure: (run) => elements(run).filter((element) => run.replicas.nodesMissing(element).length > 0).length,
  }
}

/** The mean size of messages sent between nodes from time `from`, when the replicas have their final state. */
export function messageSizeMetric(from: number): ComparisonMetric {
  return {
    id: 'bytesPerMessage',
    heading: 'final bytes/message',
    unit: 'bytes',
    measure(run) {
      const { messages, bytes } = measureTraffic(run, from)
      return messages === 0 ? null : bytes / messages
    },
  }
}

/** The distinct elements in add or remove requests made at or after time `from`. */
export function findRequestedElements(run: Run, type: 'add' | 'remove', from = 0): Value[] {
  const elements = run
    .requests(type)
    .filter(({ invokedAt }) => invokedAt >= from)
    .map(({ request }) => request.element as Value)
  return [...new Set(elements)]
}
