import type { Node } from '../../lib/simulator/node/api.ts'
import type { Json } from '../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import type { StoreRequestTypes } from '../../lib/simulator/trace/writes.ts'
import type { ProgramMain } from './in-process-program.ts'

export const storeRequests: StoreRequestTypes = { write: 'bench_write', read: 'bench_read' }
export const reportType = 'bench_report'

export type Entry = { key: string; value: Json; at: number; node: string }

/** What a store does otherwise than it should. */
export type KvStoreOverrides = {
  wins?: (entry: Entry, held: Entry) => boolean
  /** To whom an entry goes at once. */
  selectPeers?: (node: Node) => readonly string[]
  /** Sends every entry again after so long. */
  resendAfterMs?: number
  /** Sends itself a message with every write. */
  sendsToSelf?: boolean
  /** Answers what others tell. */
  acksGossip?: boolean
  overrideReport?: (stats: KvStoreStats, store: Map<string, Entry>) => object
  overrideRead?: (held: Entry | undefined) => object | undefined
  writeId?: (writes: number) => number
  shouldStore?: (key: string) => boolean
}

export type KvStoreStats = {
  writes: number
  sent: number
  rounds: number
  received: number
  replies: number
  firstSends: number
  lags: number[]
}

/** Tells every other node of each write, at once and by one message; the later write wins. */
export function createKvStore(habits: KvStoreOverrides = {}): ProgramMain {
  return (node: Node) => {
    const held = new Map<string, Entry>()
    const stats: KvStoreStats = {
      writes: 0,
      sent: 0,
      rounds: 0,
      received: 0,
      replies: 0,
      firstSends: 0,
      lags: [],
    }
    const wins =
      habits.wins ?? ((one, other) => one.at > other.at || (one.at === other.at && one.node > other.node))
    const take = (entry: Entry): boolean => {
      const other = held.get(entry.key)
      const isTaken = (other === undefined || wins(entry, other)) && habits.shouldStore?.(entry.key) !== false
      if (isTaken) held.set(entry.key, entry)
      return isTaken
    }
    const tellAll = (entry: Entry) => {
      stats.rounds++
      for (const peer of habits.selectPeers?.(node) ?? node.peers) {
        stats.sent++
        const body = { type: 'tell', entry }
        if (habits.acksGossip) void node.rpc(peer, body).catch(() => {})
        else node.send(peer, body)
      }
    }
    node.on('bench_write', ({ key, value }) => {
      stats.writes++
      const entry = { key, value, at: node.now(), node: node.id }
      take(entry)
      tellAll(entry)
      stats.firstSends += node.peers.length
      if (habits.sendsToSelf) node.send(node.id, { type: 'tick' })
      if (habits.resendAfterMs !== undefined) node.after(habits.resendAfterMs, () => tellAll(entry))
      return { type: 'bench_write_ok', write_id: habits.writeId?.(stats.writes) ?? stats.writes }
    })
    node.on('tick', () => {})
    node.on('tell', ({ entry }) => {
      if (take(entry)) stats.lags.push(node.now() - entry.at)
      stats.received++
      if (habits.acksGossip) stats.replies++
      return { type: 'tell_ok' }
    })
    node.on('bench_read', ({ key }) => {
      const entry = held.get(key)
      const answer = habits.overrideRead?.(entry)
      if (answer !== undefined) return answer as never
      if (entry === undefined) throw node.error(20, 'no such key')
      return { type: 'bench_read_ok', value: entry.value }
    })
    node.on('bench_report', () => ({
      type: 'bench_report_ok',
      total_writes: stats.writes,
      total_gossip_msgs: stats.sent,
      msgs_per_write: stats.writes === 0 ? 0 : stats.sent / stats.writes,
      keys_stored: held.size,
      ...habits.overrideReport?.(stats, held),
    }))
  }
}

/** Every request is a client's of its own: `storePlan` gives each its number. */
function asked(at: number, node: string, body: PlannedOperation['body']): PlannedOperation {
  return { at, client: 'c', node, body }
}
export const write = (at: number, node: string, key: string, value: Json) =>
  asked(at, node, { type: 'bench_write', key, value })
export const readKey = (at: number, node: string, key: string) => asked(at, node, { type: 'bench_read', key })
export const reportRequest = (at: number, node: string) => asked(at, node, { type: reportType })

/** Three nodes, 10 ms apart, watched by the keys that are written. */
export function buildStorePlan(operations: PlannedOperation[], changes: Partial<Plan> = {}): Partial<Plan> {
  const keys = [
    ...new Set(operations.flatMap(({ body }) => (typeof body.key === 'string' ? [body.key] : []))),
  ]
  return {
    nodes: ['n1', 'n2', 'n3'],
    contract: {},
    observe: { request: { type: 'bench_read' }, reply: 'bench_read_ok', field: 'value', keys },
    operations: operations.map((operation, index) => ({ ...operation, client: `c${index + 1}` })),
    until: 12_000,
    ...changes,
  }
}

/** Cuts n3 off from the others. */
export function isolateN3(from: number, to: number): Plan['faults'] {
  const others = ['n1', 'n2']
  const links = [
    { from: others, to: ['n3'] },
    { from: ['n3'], to: others },
  ]
  return [{ kind: 'partition', name: 'one alone', from, to, links }]
}
