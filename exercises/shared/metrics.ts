// The metrics that several tasks' examples end with. Each must be true of any program, correct or not.

import {
  type ExampleMetric,
  format,
  listWrittenValues,
  measureLatency,
  measureTimeToCatchUp,
  measureTimeToConverge,
  type Run,
} from '#checks'
import { isOpenAt } from '#trace'

function listCompleteNodes(run: Run): string[] {
  const missing = listWrittenValues(run).flatMap(({ value }) => run.replicas.nodesMissing(value))
  return run.liveNodes.filter((node) => !missing.includes(node))
}

export const nodesReached: ExampleMetric = {
  heading: 'live nodes reached',
  measure: (run) => `${listCompleteNodes(run).length} of ${run.liveNodes.length}`,
}

/**
 * The messages from the first write until the time `before`. Replies are counted separately.
 * Otherwise, a tree with acks would cost as much as a flood.
 */
export function messagesUntil(heading: string, before: number): ExampleMetric {
  return {
    heading,
    measure(run) {
      const since = listWrittenValues(run)[0]?.requestedAt ?? 0
      const forwards = run.forwards({ since, before }).length
      const replies = run.messages({ since, before }).length - forwards
      return replies === 0 ? `${forwards}` : `${forwards} + ${format.count(replies, 'reply', 'replies')}`
    },
  }
}

export const messagesSent = messagesUntil('messages', Infinity)

/** Shows a time only if every live node ends with every broadcast value, even one that was never acknowledged. */
function createTimeMetric(heading: string, measureMs: (run: Run) => number | null): ExampleMetric {
  return {
    heading,
    measure(run) {
      const ms = measureMs(run)
      const isComplete = listCompleteNodes(run).length === run.liveNodes.length
      return isComplete && ms !== null ? format.duration(ms) : "didn't converge"
    },
  }
}

export const timeToReachAll = createTimeMetric('time to reach all nodes', (run) =>
  Math.max(...listWrittenValues(run).map((write) => measureLatency(run, write))),
)
export const timeAfterHeal = createTimeMetric('time to converge after the heal', measureTimeToConverge)
export const timeAfterRestart = createTimeMetric('time to catch up after the restart', measureTimeToCatchUp)

/** The values, elements or siblings that a node has at the time `at`, or else when the run ends. */
export function listHeldValues(run: Run, node: string, at = run.endsAt) {
  const spans = run.replicas.listSpans([node]).filter((span) => isOpenAt(span, at))
  return spans.map(({ startEvent: { value, record } }) => record?.value ?? value)
}

export function readResult(heading: string, at?: number): ExampleMetric {
  return {
    heading,
    measure(run) {
      const reads = run.liveNodes.map((node) =>
        listHeldValues(run, node, at).map(format.value).sort().join(', '),
      )
      return new Set(reads).size > 1 ? 'different results' : reads[0] || 'nothing'
    },
  }
}

export const finalRead = readResult('in the end, a read returns')
