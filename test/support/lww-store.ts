import type { Entry } from '../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import { contract } from '../../exercises/4-epidemic-crdts/3-lww-kv/grader/scenarios.ts'
import { observeKeys } from '../../exercises/shared/stores.ts'
import type { Run } from '../../lib/rules/checks/run.ts'
import { compareEntries } from '../../lib/rules/checks/store/write-order.ts'
import { partitionBetween } from '../../lib/rules/scenarios/partitions.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { Json } from '../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { simulateProgram } from './run.ts'

/** Hooks for injecting bugs into an otherwise correct last-writer-wins store. */
export type LwwStoreOverrides = {
  shouldReplace?: (stored: Entry, incoming: Entry) => boolean
  /** Applies to gossip. Defaults to `shouldReplace`. */
  shouldReplaceFromPeer?: (stored: Entry, incoming: Entry) => boolean
  /** Times are in seconds. */
  nextTimestamp?: (now: number, stored: Entry | undefined, lastLocalTs: number) => number
  /** The timestamp to put in `write_ok`. */
  reportTimestamp?: (ts: number, node: Node) => number
  readEntry?: (entry: Entry | undefined, key: string) => { value: Json; ts: number } | undefined
  /** The entries to gossip in each round. */
  selectEntries?: (stored: Map<string, Entry>, node: Node) => Map<string, Entry>
  /** The gossip interval. Infinity disables gossip. */
  everyMs?: number
  /** Delays `write_ok`. */
  replyDelayMs?: number
  /** Called after each `write` or `kv_merge`. */
  onClientUpdate?: (node: Node, entries: [string, Entry][]) => void
}

/** A last-writer-wins store that periodically sends its entries to every peer. */
export function createLwwStore(overrides: LwwStoreOverrides = {}): ProgramMain {
  const {
    shouldReplace = (stored, incoming) => compareEntries(incoming, stored) > 0,
    nextTimestamp = (now, stored) => Math.max(now, (stored?.ts ?? 0) + 1e-6),
    reportTimestamp = (ts) => ts,
    readEntry = (entry) => entry,
    selectEntries = (stored) => stored,
  } = overrides
  return (node: Node) => {
    const stored = new Map<string, Entry>()
    let lastLocalTs = 0
    const merge = (key: string, entry: Entry, rule = shouldReplace) => {
      const current = stored.get(key)
      if (current === undefined || rule(current, entry)) stored.set(key, entry)
    }
    node.on('write', ({ key, value }, request) => {
      const ts = nextTimestamp(node.now() / 1000, stored.get(key), lastLocalTs)
      lastLocalTs = ts
      const entry = { value, ts, node: node.id }
      merge(key, entry)
      overrides.onClientUpdate?.(node, [[key, entry]])
      const reply = { type: 'write_ok', ts: reportTimestamp(ts, node) }
      if (overrides.replyDelayMs === undefined) return reply
      node.after(overrides.replyDelayMs, () => node.reply(request, reply))
      return undefined
    })
    node.on('kv_read', ({ key }) => {
      const entry = readEntry(stored.get(key), key)
      if (entry === undefined) throw node.error(20, 'key does not exist')
      return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
    })
    node.on('kv_merge', ({ entries }) => {
      const pairs = Object.entries<Entry>(entries)
      for (const [key, entry] of pairs) merge(key, entry)
      overrides.onClientUpdate?.(node, pairs)
      return { type: 'kv_merge_ok' }
    })
    node.on('gossip', ({ entries }) => {
      for (const [key, entry] of Object.entries<Entry>(entries))
        merge(key, entry, overrides.shouldReplaceFromPeer)
    })
    if (overrides.everyMs === Number.POSITIVE_INFINITY) return
    node.every(overrides.everyMs ?? 100, () => {
      const entries = Object.fromEntries(selectEntries(stored, node))
      for (const peer of node.peers) node.send(peer, { type: 'gossip', entries })
    })
  }
}

/** Sends each update to every peer once, with no periodic gossip. */
export const sendsOnce: LwwStoreOverrides = {
  everyMs: Number.POSITIVE_INFINITY,
  onClientUpdate(node, entries) {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', entries: Object.fromEntries(entries) })
  },
}

/** Requests share a client only if they go to the same node at the same time. */
function buildRequest(at: number, node: string, body: PlannedOperation['body']): PlannedOperation {
  return { at, client: `c${at}${node.slice(1)}`, node, body }
}

export const write = (at: number, node: string, value: Json, key = 'x') =>
  buildRequest(at, node, { type: 'write', key, value })
export const kvRead = (at: number, node: string, key = 'x') =>
  buildRequest(at, node, { type: 'kv_read', key })
export const kvMerge = (at: number, node: string, entry: Entry, key = 'x') =>
  buildRequest(at, node, { type: 'kv_merge', entries: { [key]: entry } })

/** Runs two nodes and observes the keys "x" and "y". */
export function runLwwStore(
  overrides: LwwStoreOverrides,
  operations: PlannedOperation[],
  planOverrides: Partial<Plan> = {},
): Run {
  return simulateProgram(createLwwStore(overrides), {
    operations,
    replicas: { kind: 'register-store', conflicts: 'last-writer-wins' },
    observe: observeKeys('kv_read', ['x', 'y']),
    contract,
    until: 7000,
    ...planOverrides,
  })
}

export function partitionUntil(to: number): Plan['faults'] {
  return [{ kind: 'partition', name: 'halves', from: 0, to, links: partitionBetween(['n1'], ['n2']) }]
}

/** Like `runLwwStore`, with the nodes partitioned for the whole run. */
export function runIsolatedLwwStore(
  overrides: LwwStoreOverrides,
  operations: PlannedOperation[],
  planOverrides: Partial<Plan> = {},
): Run {
  return runLwwStore(overrides, operations, {
    faults: partitionUntil(7000),
    ...planOverrides,
  })
}
