import { memoizePerRun, type Run, type Step, step } from '#checks'

/** An interval in which a node was down or paused. `to` is infinite if it never recovered. */
export type Outage = { kind: 'down' | 'paused'; node: string; from: number; to: number }

/** In order of start time. */
export const findOutages = memoizePerRun(({ trace }): Outage[] => {
  const outages: Outage[] = []
  for (const event of trace.events) {
    if (!('node' in event)) continue
    const { kind, node, at } = event
    if (kind === 'crash' || kind === 'pause')
      outages.push({
        kind: kind === 'crash' ? 'down' : 'paused',
        node,
        from: at,
        to: Number.POSITIVE_INFINITY,
      })
    if (kind !== 'resume' && kind !== 'start') continue
    const outage = outages.findLast((other) => other.node === node && other.to > at)
    if (outage !== undefined) outage.to = at
  }
  return outages
})

export function describeOutages({ trace }: Run, until: number): Step[] {
  return trace.events.flatMap((event) => {
    if (event.at >= until) return []
    if (event.kind === 'crash' && event.cause !== undefined)
      return step.event(event, `${event.node} crashed right after sending its ack.`)
    if (event.kind === 'start') return event.isRestart ? step.fault(event) : []
    const isFault = event.kind === 'crash' || event.kind === 'pause' || event.kind === 'resume'
    return isFault ? step.fault(event) : []
  })
}
