import { memoizePerRun, type Run, type Step, step } from '#checks'
import type { EventOf } from '#trace'

/** An interval in which a node was down or paused. `to` is infinite if it never recovered. */
export type Outage = { kind: 'down' | 'paused'; node: string; from: number; to: number }

/** In order of start time. */
export const findOutages = memoizePerRun(({ trace }): Outage[] => {
  const outages: Outage[] = []
  const open = new Map<string, Outage>()
  const begin = (kind: Outage['kind'], { node, at }: EventOf<'crash' | 'pause'>) => {
    const outage = { kind, node, from: at, to: Number.POSITIVE_INFINITY }
    open.set(`${kind} ${node}`, outage)
    outages.push(outage)
  }
  const end = (kind: Outage['kind'], { node, at }: { node: string; at: number }) => {
    const outage = open.get(`${kind} ${node}`)
    if (outage !== undefined) outage.to = at
    open.delete(`${kind} ${node}`)
  }
  for (const event of trace.events) {
    if (event.kind === 'crash') begin('down', event)
    else if (event.kind === 'pause') begin('paused', event)
    else if (event.kind === 'resume') end('paused', event)
    else if (event.kind === 'start' && event.again) end('down', event)
  }
  return outages
})

/** A node that pauses for no longer than this can still ack in time. */
const maxHarmlessPauseMs = 300

/** Crashes, and pauses that are long enough to cause a timeout. */
export function findFailures(run: Run): Outage[] {
  return findOutages(run).filter(({ kind, from, to }) => kind === 'down' || to - from > maxHarmlessPauseMs)
}

export function describeOutages({ trace }: Run, until: number): Step[] {
  return trace.events.flatMap((event) => {
    if (event.at >= until) return []
    if (event.kind === 'crash' && event.cause !== undefined)
      return step.event(event, `${event.node} crashed right after sending its ack.`)
    if (event.kind === 'start') return event.again ? step.fault(event) : []
    return event.kind === 'crash' || event.kind === 'pause' || event.kind === 'resume'
      ? step.fault(event)
      : []
  })
}

/** Returns a function that finds a node's most recent start before an event. */
export const createStartLookup = memoizePerRun(({ trace }) => {
  const starts = trace.events.filter((event): event is EventOf<'start'> => event.kind === 'start')
  return (node: string, eventId: number) =>
    starts.findLast((start) => start.node === node && start.id < eventId)
})
