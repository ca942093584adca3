import { findBackgroundForwards, type Run } from '#checks'
import { type EventOf, isClient, type TraceEvent } from '#trace'

/** A value that a node learned in an exchange. `exchangeId` is the timer or start event that triggered the exchange. */
export type Transfer = { learn: EventOf<'learn'>; exchangeId: number; initiator: string }

export function findTransfers(run: Run): Transfer[] {
  return run.trace.events.flatMap((event): Transfer[] => {
    if (event.kind !== 'learn') return []
    const root = findRootCause(run, event)
    if (root?.kind !== 'timer' && root?.kind !== 'start') return []
    return [{ learn: event, exchangeId: root.id, initiator: root.node }]
  })
}

/** Follows causes back to the event that started the exchange. Returns undefined if a client started it. */
export function findRootCause({ trace, index }: Run, from: TraceEvent): TraceEvent | undefined {
  let event = from
  while (event.cause !== undefined) {
    const cause = trace.events[event.cause]
    // A timer set while handling a peer's request is a delayed response. Any other timer starts a new exchange.
    const isReaction =
      cause?.kind === 'deliver' && !isClient(cause.src) && index.sent[cause.message]?.isReply === false
    if (event.kind === 'timer' && !isReaction) return event
    if (cause === undefined || (cause.kind === 'send' && isClient(cause.src))) return undefined
    event = cause
  }
  return event
}

/** The times at which each node sent messages from a timer or at startup. */
export function findExchangeStarts(run: Run): Map<string, number[]> {
  return new Map(
    run.trace.plan.nodes.map((node) => {
      const initiated = findBackgroundForwards(run, node).filter(({ event }) => {
        const { kind } = run.trace.events[event.cause ?? 0] ?? {}
        return kind === 'timer' || kind === 'start'
      })
      return [node, [...new Set(initiated.map(({ event }) => event.at))]]
    }),
  )
}
