import type { Run } from '../run.ts'

export type GossipSettings = { fanout: number; intervalMs: number }

/** A half-open interval during which a node was up and its settings didn't change. */
export type SettingsPeriod = {
  node: string
  settings: GossipSettings
  start: { at: number; id: number }
  end: { at: number; id: number }
  /** True if the period began when the node started, rather than with a `configure` request. */
  isInitial: boolean
}

/** Periods ordered by node, then by time. A restart resets a node to the defaults. */
export function findSettingsPeriods(run: Run, defaults: GossipSettings): SettingsPeriod[] {
  const { trace, index } = run
  const changesByEventId = new Map<number, { node: string; settings: GossipSettings }>()
  for (const { request, node, sent } of index.operations) {
    const [arrival] = sent.deliveries
    if (request.type !== 'configure' || arrival === undefined) continue
    const { fanout, gossip_interval_ms } = request
    changesByEventId.set(arrival.id, {
      node,
      settings: { fanout: fanout as number, intervalMs: gossip_interval_ms as number },
    })
  }
  const end = { at: run.endsAt, id: trace.events.length }
  const open = new Map<string, SettingsPeriod>()
  const closed: SettingsPeriod[] = []
  const close = (node: string, to: SettingsPeriod['end']) => {
    const period = open.get(node)
    if (period !== undefined) closed.push({ ...period, end: to })
    open.delete(node)
  }
  for (const event of trace.events) {
    if (event.kind === 'start') {
      open.set(event.node, { node: event.node, settings: defaults, start: event, end, isInitial: true })
    } else if (event.kind === 'crash') {
      close(event.node, event)
    } else if (event.kind === 'deliver') {
      const change = changesByEventId.get(event.id)
      if (change === undefined) continue
      close(change.node, event)
      open.set(change.node, { ...change, start: event, end, isInitial: false })
    }
  }
  for (const node of trace.plan.nodes) close(node, end)
  return closed.toSorted((a, b) => trace.plan.nodes.indexOf(a.node) - trace.plan.nodes.indexOf(b.node))
}
