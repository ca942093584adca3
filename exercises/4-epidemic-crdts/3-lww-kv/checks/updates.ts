import {
  describeDeviation,
  describeWrite,
  formatValue,
  getStoreHistory,
  memoizePerRun,
  type Run,
  type Step,
} from '#checks'
import {
  type Body,
  formatStoreEntry,
  type Json,
  type Operation,
  type StoreWrite,
  type TraceEvent,
  type TracePoint,
} from '#trace'
import { compareEntries, type Entry, formatEntry } from './entry-order.ts'

/** An entry that a client submitted in an acknowledged `write` or `kv_merge`. */
export type Update = StoreWrite & { entry: Entry; acknowledged: TracePoint; isMerge: boolean }

/** The key-entry pairs of a `kv_merge` request. Empty for other requests. */
export function getMergeEntries({ entries }: Body): [string, Entry][] {
  if (typeof entries !== 'object' || entries === null || Array.isArray(entries)) return []
  return Object.entries(entries) as [string, Entry][]
}

/** The key-entry pairs that a node acknowledged. A write's timestamp comes from the reply. */
export function getAckedEntries(node: string, request: Body, reply: Body | undefined): [string, Entry][] {
  if (request.type === 'kv_merge') return reply?.type === 'kv_merge_ok' ? getMergeEntries(request) : []
  if (request.type !== 'write' || typeof reply?.ts !== 'number') return []
  return [[request.key as string, { value: request.value as Json, ts: reply.ts, node }]]
}

/** In order of acknowledgment. */
export const getUpdates = memoizePerRun(({ index }) => {
  const updates = index.operations.flatMap((operation): Update[] => {
    const { node, request, reply, sent } = operation
    const [received] = sent.deliveries
    const acknowledged = sent.reply?.event
    if (received === undefined || acknowledged === undefined) return []
    const isMerge = request.type === 'kv_merge'
    return getAckedEntries(node, request, reply?.body).map(([key, entry]) => {
      const entryId = formatStoreEntry(key, entry.value)
      return { key, value: entry.value, entryId, entry, node, operation, received, acknowledged, isMerge }
    })
  })
  return updates.sort((a, b) => a.acknowledged.id - b.acknowledged.id)
})

/** The observer sees values but not timestamps, so a value that several different entries share maps to undefined. */
const getUpdatesByEntryId = memoizePerRun((run) => {
  const updates = new Map<string, Update | undefined>()
  for (const update of getUpdates(run)) {
    const first = updates.get(update.entryId)
    if (!updates.has(update.entryId)) updates.set(update.entryId, update)
    else if (first && compareEntries(update.entry, first.entry) !== 0) updates.set(update.entryId, undefined)
  }
  return updates
})

/** The updates that a node stored for a key, in order. */
export function findStoredUpdates(run: Run, node: string, key: string) {
  return getStoreHistory(run)
    .spans(node, key)
    .flatMap(({ entryId, startEvent }) => {
      const update = getUpdatesByEntryId(run).get(entryId)
      return update === undefined ? [] : [{ update, event: startEvent }]
    })
}

/** The update that a node had stored just before an event, or by default at the end of the run. */
export function storedUpdateAt(run: Run, node: string, key: string, eventId?: number): Update | undefined {
  const span = getStoreHistory(run).entryAt(node, key, eventId)
  return span && getUpdatesByEntryId(run).get(span.entryId)
}

/** The winning update of each key. */
export function findWinners(run: Run): Update[] {
  const winners = new Map<string, Update>()
  for (const update of getUpdates(run)) {
    const best = winners.get(update.key)
    if (best === undefined || compareEntries(update.entry, best.entry) > 0) winners.set(update.key, update)
  }
  return [...winners.values()]
}

/** The peers of the update's node that end the run without the update. */
export function findPeersMissing(run: Run, update: Update): string[] {
  return run.trace.plan.nodes.filter(
    (node) => node !== update.node && storedUpdateAt(run, node, update.key) !== update,
  )
}

/** Reads that returned a value with a different timestamp than it was submitted with. */
export function findTimestampMismatches(run: Run): { read: Operation; update: Update; ts: number }[] {
  return run.index.operations.flatMap((read) => {
    const reply = read.reply?.body
    if (read.request.type !== 'kv_read' || reply?.type !== 'kv_read_ok') return []
    const update = getUpdatesByEntryId(run).get(
      formatStoreEntry(read.request.key as string, reply.value as Json),
    )
    return update === undefined || update.entry.ts === reply.ts
      ? []
      : [{ read, update, ts: reply.ts as number }]
  })
}

export function describeUpdate(update: Update): Step {
  const { ts, node } = update.entry
  return describeWrite(
    update,
    update.isMerge ? ` using kv_merge (ts ${ts}, node ${node})` : ` and got ts ${ts}`,
  )
}

/** The steps for a replica that handled `trigger` and ended up with a different entry than the model. */
export function describeEntryDeviation(
  run: Run,
  trigger: TraceEvent | undefined,
  key: string,
  entries: { before: Entry | undefined; after: Entry | undefined; expected: Entry },
): Step[] {
  if (trigger?.kind !== 'deliver' && trigger?.kind !== 'timer') return []
  const states = {
    before: `${formatEntry(entries.before)} for the key ${formatValue(key)}`,
    after: formatEntry(entries.after),
    expected: formatEntry(entries.expected),
  }
  return describeDeviation(run, trigger, states, formatStoreEntry(key, entries.expected.value))
}

/** The observer records changes after a reply is sent, so a request's effect is visible by the node's next input. */
export function findNextInputId({ trace }: Run, node: string, after: TracePoint): number | undefined {
  const isInput = (event: TraceEvent) =>
    event.kind === 'deliver' ? event.dest === node : event.kind === 'timer' && event.node === node
  return trace.events.find((event) => event.id > after.id && isInput(event))?.id
}
