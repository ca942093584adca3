import type { Run } from '../../grading/checks/run.ts'
import { type Value, valueKey } from '../../simulator/protocol/message.ts'
import { envelopeBytes } from '../../simulator/trace/metrics.ts'
import type { ComparisonMetric } from './comparison.ts'

// What became of elements that clients put into a set and took out again.

/** Elements of these that some live node shows at the end. */
export function lingeringElementsMetric(elements: (run: Run) => Value[]): ComparisonMetric {
  return {
    id: 'stillThere',
    head: 'removed, still there',
    unit: 'count',
    winnerLabel: 'fewest still there',
    measure: (run) => elements(run).filter((element) => holdersOf(element, run).length > 0).length,
  }
}

/** Elements of these that some live node lacks at the end. */
export function missingElementsMetric(head: string, elements: (run: Run) => Value[]): ComparisonMetric {
  return {
    id: 'gone',
    head,
    unit: 'count',
    winnerLabel: 'fewest gone',
    measure: (run) =>
      elements(run).filter((element) => holdersOf(element, run).length < run.index.liveNodes.size).length,
  }
}

/** How large a message between nodes is, on average, from `from` milliseconds on. */
export function messageSizeMetric(from: number): ComparisonMetric {
  return {
    id: 'bytesPerMessage',
    head: 'bytes/message',
    unit: 'bytes',
    winnerLabel: 'smallest messages',
    measure({ index }) {
      const late = index.serverMessages.filter(({ event }) => event.at >= from)
      const bytes = late.reduce((sum, { event }) => sum + envelopeBytes(event.src, event.dest, event.body), 0)
      return late.length === 0 ? undefined : bytes / late.length
    },
  }
}

/** The elements that clients asked to add or to remove from `from` milliseconds on, each once. */
export function findRequestedElements(run: Run, type: 'add' | 'remove', from = 0): Value[] {
  const elements = run.index.operations
    .filter(({ request, invokedAt }) => request.type === type && invokedAt >= from)
    .map(({ request }) => request.element as Value)
  return [...new Set(elements)]
}

function holdersOf(element: Value, { index }: Run): string[] {
  const holders = index.replicaState.get(valueKey(element))?.holders
  return [...index.liveNodes].filter((node) => holders?.has(node))
}
