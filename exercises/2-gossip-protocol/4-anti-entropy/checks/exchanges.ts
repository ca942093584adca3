import { findBackgroundForwards, type Run } from '#checks'
import { type EventOf, isClient, type TraceEvent } from '#trace'

/** Something that a node learned in an exchange: who had begun it, whether or not that was the learner. */
export type Lesson = { learn: EventOf<'learn'>; begun: number; beginner: string }

/** What nodes learned from each other, with the step of a node, by its timer or at its start, that it all goes back to. */
export function lessonsOf(run: Run): Lesson[] {
  return run.trace.events.flatMap((event): Lesson[] => {
    if (event.kind !== 'learn') return []
    const root = rootOf(run, event)
    if (root?.kind !== 'timer' && root?.kind !== 'start') return []
    return [{ learn: event, begun: root.id, beginner: root.node }]
  })
}

/** Where a chain of messages began; undefined when a client began it. */
export function rootOf({ trace, index }: Run, from: TraceEvent): TraceEvent | undefined {
  let event = from
  while (event.cause !== undefined) {
    const cause = trace.events[event.cause]
    // A node that was told something may take its time to answer. One that got its own answer goes on by itself.
    const isReaction =
      cause?.kind === 'deliver' && !isClient(cause.src) && index.sent[cause.message]?.isReply === false
    if (event.kind === 'timer' && !isReaction) return event
    if (cause === undefined || (cause.kind === 'send' && isClient(cause.src))) return undefined
    event = cause
  }
  return event
}

/** When each node began an exchange: its timers' messages to others. */
export function beginningsOf(run: Run): Map<string, number[]> {
  return new Map(
    run.trace.plan.nodes.map((node) => {
      const own = findBackgroundForwards(run, node).filter(({ event }) => {
        const { kind } = run.trace.events[event.cause ?? 0] ?? {}
        return kind === 'timer' || kind === 'start'
      })
      return [node, [...new Set(own.map(({ event }) => event.at))]]
    }),
  )
}
