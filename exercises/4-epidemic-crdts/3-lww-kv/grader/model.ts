import { format, groupBy, memoizePerRun, type Run } from '#checks'
import { compareEntries, getStoreHistory } from '#stores'
import { formatStoreEntry, isClient, type Json, type Operation, type TracePoint } from '#trace'
import { indexWrites } from '../../../shared/stores.ts'

// The entries that clients submitted, which of them each node stored, and which it should have stored.

/** A last-writer-wins register. `ts` is in seconds since the Unix epoch. */
export type Entry = { value: Json; ts: number; node: string }

export function formatEntry(entry: Entry | { value: Json } | undefined): string {
  if (entry === undefined) return 'no value'
  return format.value(entry.value) + ('ts' in entry ? ` (ts ${entry.ts}, node ${entry.node})` : '')
}

export type Update = ReturnType<typeof getUpdates>[number]

/** The entries of every acknowledged `write` and `kv_merge`, in order of acknowledgment. */
export const getUpdates = memoizePerRun((run) =>
  run
    .exchanges('write', 'kv_merge')
    .flatMap(({ operation, node, request, reply, arrival: received, replyEvent: acknowledged }) => {
      const isMerge = request.type === 'kv_merge'
      const entries = isMerge
        ? request.entries
        : { [String(request.key)]: { value: request.value, ts: reply.ts, node } }
      return Object.entries(entries as Record<string, Entry>).map(([key, entry]) => {
        const entryId = formatStoreEntry(key, entry.value)
        return { key, value: entry.value, entryId, entry, node, operation, received, acknowledged, isMerge }
      })
    })
    .sort((a, b) => a.acknowledged.id - b.acknowledged.id),
)

const { getKeyWrites, getEntryWrites } = indexWrites(getUpdates)

export { getKeyWrites }

/** The observer sees values but not timestamps, so a value that different entries share identifies no update. */
export function findUpdate(run: Run, entryId: string): Update | undefined {
  const [first, ...others] = getEntryWrites(run, entryId)
  return first && others.every(({ entry }) => compareEntries(entry, first.entry) === 0) ? first : undefined
}

/** The update whose value a read returned, if the read gave it a different timestamp. */
export function findRestampedUpdate(run: Run, { request, reply }: Operation): Update | undefined {
  if (reply?.body.type !== 'kv_read_ok') return undefined
  const update = findUpdate(run, formatStoreEntry(request.key as string, reply.body.value as Json))
  return update?.entry.ts === reply.body.ts ? undefined : update
}

const getStoredUpdates = memoizePerRun((run) => {
  const stored = getStoreHistory(run).allSpans.flatMap(({ entryId, startEvent: event }) => {
    const update = findUpdate(run, entryId)
    return update ? { update, event } : []
  })
  return groupBy(stored, ({ update, event }) => `${event.node} ${update.key}`)
})

/** The updates that a node stored for a key, in order. */
export const findStoredUpdates = (run: Run, node: string, key: string) =>
  getStoredUpdates(run).get(`${node} ${key}`) ?? []

/** The update that a node had stored just before an event, or by default at the end of the run. */
export function storedUpdateAt(run: Run, node: string, key: string, eventId?: number): Update | undefined {
  const span = getStoreHistory(run).entryAt(node, key, eventId)
  return span && findUpdate(run, span.entryId)
}

/** Every update that could be the source of a node's value just before an event. Updates may repeat a value. */
export function findStoredCandidates(run: Run, node: string, key: string, eventId?: number): Update[] {
  const span = getStoreHistory(run).entryAt(node, key, eventId)
  return span ? getEntryWrites(run, span.entryId) : []
}

/** What a node had for a key just before an event. A value that identifies no update has no known timestamp. */
export function storedVersionsAt(run: Run, node: string, key: string, eventId?: number) {
  const span = getStoreHistory(run).entryAt(node, key, eventId)
  return span ? [findUpdate(run, span.entryId)?.entry ?? { value: span.value }] : []
}

/** The observer records changes after a reply is sent, so a request's effect is visible by the node's next input. */
export function findNextInputId({ trace: { events } }: Run, node: string, after: TracePoint) {
  for (let id = after.id + 1; id < events.length; id++) {
    const event = events[id]
    if (event?.kind === 'deliver' ? event.dest === node : event?.kind === 'timer' && event.node === node)
      return id
  }
  return undefined
}

/** Whether the observer saw the entry's value right after the update. False for a key that isn't observed. */
export function isStoredAfter(run: Run, { node, key, acknowledged }: Update, entry: Entry | undefined) {
  const history = getStoreHistory(run)
  const stored = history.entryAt(node, key, findNextInputId(run, node, acknowledged))
  return (
    history.observedKeys.includes(key) && stored?.entryId === (entry && formatStoreEntry(key, entry.value))
  )
}

/** Whether a `kv_merge` replaces the current entry. */
export type MergeRule = (incoming: Entry, current: Entry) => boolean

const lastWriterWins: MergeRule = (incoming, current) => compareEntries(incoming, current) > 0

export type ModelResult = ReturnType<typeof runReferenceModel>[number]

/** Replays each node's isolated requests. A read gets the `expected` entry, and an update the effects of its `merges`. */
export function runReferenceModel(run: Run, mergeRule = lastWriterWins) {
  const updates = groupBy(getUpdates(run), ({ operation }) => operation)
  return run.nodes.flatMap((node) => {
    const store = new Map<string, Entry>()
    return findIsolatedOperations(run, node).map((operation) => {
      const merges = (updates.get(operation) ?? []).map((update) => {
        const before = store.get(update.key)
        const wins = update.isMerge ? mergeRule : lastWriterWins
        const after = before === undefined || wins(update.entry, before) ? update.entry : before
        store.set(update.key, after)
        return { update, before, after }
      })
      const { type, key } = operation.request
      return { operation, expected: type === 'kv_read' ? store.get(key as string) : undefined, merges }
    })
  })
}

/** Until a node's first peer message or concurrent request, its replies depend only on its earlier requests. */
function findIsolatedOperations(run: Run, node: string): Operation[] {
  const contact = run.events('deliver').find(({ src, dest }) => dest === node && !isClient(src))
  const operations = run.requests().filter((operation) => operation.node === node)
  const end = operations.findIndex(({ sent, reply }, index) => {
    const [arrival] = sent.deliveries
    if (!arrival || !reply || (contact && contact.id < arrival.id)) return true
    return arrival.at < (operations[index - 1]?.reply?.at ?? 0)
  })
  return end === -1 ? operations : operations.slice(0, end)
}
