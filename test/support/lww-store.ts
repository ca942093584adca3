import { compareEntries, type Entry } from '../../exercises/4-epidemic-crdts/3-lww-kv/checks/entry-order.ts'
import type { Run } from '../../lib/grading/checks/run.ts'
import { partitionBetween } from '../../lib/grading/scenarios/partitions.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { Json } from '../../lib/simulator/protocol/message.ts'
import type { Fault, Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { simulateProgram } from './run.ts'

/** What a last-writer-wins store does otherwise than it should. */
export type LwwStoreOverrides = {
  /** Whether what comes takes the place of what is held. */
  shouldReplace?: (held: Entry, incoming: Entry) => boolean
  /** The same for what other nodes send; as `takes`, unless said otherwise. */
  shouldReplaceFromPeer?: (held: Entry, incoming: Entry) => boolean
  /** The ts of a write, in seconds. */
  nextTimestamp?: (now: number, held: Entry | undefined, lastOwn: number) => number
  /** What a write is answered. */
  reportTimestamp?: (ts: number, node: Node) => number
  reportUpdatedCount?: (taken: number, all: number) => number
  readEntry?: (entry: Entry | undefined, key: string) => { value: Json; ts: number } | undefined
  /** What is told to every other node when a timer fires; all that is held, unless said otherwise. */
  selectEntries?: (held: Map<string, Entry>, node: Node) => Map<string, Entry>
  everyMs?: number
  /** How long a write's answer takes. */
  replyDelayMs?: number
  /** Called with what a client brought, as it comes. */
  onClientUpdate?: (node: Node, entries: [string, Entry][]) => void
}

const rightly: Required<
  Pick<
    LwwStoreOverrides,
    | 'shouldReplace'
    | 'nextTimestamp'
    | 'reportTimestamp'
    | 'reportUpdatedCount'
    | 'readEntry'
    | 'selectEntries'
  >
> = {
  shouldReplace: (held, incoming) => compareEntries(incoming, held) > 0,
  nextTimestamp: (now, held) => Math.max(now, (held?.ts ?? 0) + 1e-6),
  reportTimestamp: (ts) => ts,
  reportUpdatedCount: (taken) => taken,
  readEntry: (entry) => entry,
  selectEntries: (held) => held,
}

/** Keeps the entry of each key that wins, and tells everybody all of them. */
export function createLwwStore(habits: LwwStoreOverrides = {}): ProgramMain {
  const { shouldReplace, nextTimestamp, reportTimestamp, reportUpdatedCount, readEntry, selectEntries } = {
    ...rightly,
    ...habits,
  }
  return (node: Node) => {
    const held = new Map<string, Entry>()
    let lastOwn = 0
    const take = (key: string, entry: Entry, rule = shouldReplace) => {
      const mine = held.get(key)
      if (mine !== undefined && !rule(mine, entry)) return false
      held.set(key, entry)
      return true
    }
    node.on('write', ({ key, value }, request) => {
      const ts = nextTimestamp(node.now() / 1000, held.get(key), lastOwn)
      lastOwn = ts
      const entry = { value, ts, node: node.id }
      take(key, entry)
      habits.onClientUpdate?.(node, [[key, entry]])
      const answer = { type: 'write_ok', ts: reportTimestamp(ts, node) }
      if (habits.replyDelayMs === undefined) return answer
      node.after(habits.replyDelayMs, () => node.reply(request, answer))
      return undefined
    })
    node.on('kv_read', ({ key }) => {
      const shown = readEntry(held.get(key), key)
      if (shown === undefined) throw node.error(20, 'nothing there')
      return { type: 'kv_read_ok', key, value: shown.value, ts: shown.ts }
    })
    node.on('kv_merge', ({ entries }) => {
      const all = Object.entries<Entry>(entries)
      const taken = all.filter(([key, entry]) => take(key, entry)).length
      habits.onClientUpdate?.(node, all)
      return { type: 'kv_merge_ok', updated: reportUpdatedCount(taken, all.length) }
    })
    node.on('tell', ({ entries }) => {
      for (const [key, entry] of Object.entries<Entry>(entries))
        take(key, entry, habits.shouldReplaceFromPeer)
    })
    if (habits.everyMs === Number.POSITIVE_INFINITY) return
    node.every(habits.everyMs ?? 100, () => {
      const entries = Object.fromEntries(selectEntries(held, node))
      for (const peer of node.peers) node.send(peer, { type: 'tell', entries })
    })
  }
}

/** One client for each node and moment. */
function clientOf(at: number, node: string): string {
  return `c${at}${node.slice(1)}`
}

export function write(at: number, node: string, value: Json, key = 'x'): PlannedOperation {
  return { at, client: clientOf(at, node), node, body: { type: 'write', key, value } }
}

export function kvRead(at: number, node: string, key = 'x'): PlannedOperation {
  return { at, client: clientOf(at, node), node, body: { type: 'kv_read', key } }
}

export function kvMerge(at: number, node: string, entry: Entry, key = 'x'): PlannedOperation {
  return {
    at,
    client: clientOf(at, node),
    node,
    body: { type: 'kv_merge', entries: { [key]: entry as Json } },
  }
}

/** Two nodes, watched by what they hold under "x" and "y". */
export function runLwwStore(
  habits: LwwStoreOverrides,
  operations: PlannedOperation[],
  more: Partial<Plan> = {},
): Run {
  return simulateProgram(createLwwStore(habits), {
    operations,
    observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: ['x', 'y'] },
    contract: {
      write: { key: 'string', value: 'any' },
      kv_read: { key: 'string' },
      kv_merge: { entries: 'object' },
    },
    until: 7000,
    ...more,
  })
}

const apart: Fault = {
  kind: 'partition',
  name: 'apart',
  from: 0,
  to: 7000,
  links: partitionBetween(['n1'], ['n2']),
}

/** The same, and no node hears of another. */
export function runIsolatedLwwStore(
  habits: LwwStoreOverrides,
  operations: PlannedOperation[],
  more: Partial<Plan> = {},
): Run {
  return runLwwStore(habits, operations, { faults: [apart], ...more })
}
