// The metrics that several tasks' examples end with. Each must be true of any program, correct or not.

import { type ExampleMetric, format, type Run } from '#checks'

const listWrites = (run: Run) => run.requests('broadcast')
const getFirstWriteTime = (run: Run) => listWrites(run)[0]?.invokedAt ?? 0

function listCompleteNodes(run: Run): string[] {
  const missing = listWrites(run).flatMap(({ request }) =>
    run.replicas.nodesMissing(request.message as number),
  )
  return run.liveNodes.filter((node) => !missing.includes(node))
}

export const nodesReached: ExampleMetric = {
  heading: 'live nodes reached',
  measure: (run) => `${listCompleteNodes(run).length} of ${run.liveNodes.length}`,
}

/** Replies are counted separately, as the graders count them. Otherwise, a tree with acks would cost as much as a flood. */
export const messagesSent: ExampleMetric = {
  heading: 'messages',
  measure(run) {
    const since = getFirstWriteTime(run)
    const forwards = run.forwards({ since }).length
    const replies = run.messages({ since }).length - forwards
    return replies === 0 ? `${forwards}` : `${forwards} + ${format.count(replies, 'reply', 'replies')}`
  },
}

/** The time from `getStart` until every live node has every broadcast value. */
export function timeToConverge(heading: string, getStart: (run: Run) => number): ExampleMetric {
  return {
    heading,
    measure(run) {
      if (listCompleteNodes(run).length < run.liveNodes.length) return "didn't converge"
      return format.duration(Math.max(0, (run.events('learn').at(-1)?.at ?? 0) - getStart(run)))
    },
  }
}

export const timeToReachAll = timeToConverge('time to reach all nodes', getFirstWriteTime)
export const timeAfterHeal = timeToConverge('time to converge after the heal', (run) => run.healedAt ?? 0)

/** The values, elements or siblings that a node has when the run ends. */
export function listFinalValues(run: Run, node: string) {
  const held = [...run.index.replicaState.values()].filter(({ holders }) => holders.has(node))
  return held.map(({ value, record }) => record?.value ?? value)
}

export const finalRead: ExampleMetric = {
  heading: 'in the end, a read returns',
  measure(run) {
    const reads = run.liveNodes.map((node) => listFinalValues(run, node).map(format.value).sort().join(', '))
    return new Set(reads).size > 1 ? 'different results' : reads[0] || 'nothing'
  },
}
