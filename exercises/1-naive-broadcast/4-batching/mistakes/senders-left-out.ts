import { cite, type Evidence, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type Value, valueKey } from '#trace'
import { type Batch, findBatches } from '../checks/batches.ts'

export const senderMissesBatch: Mistake = {
  slug: 'senders-left-out',
  title: "One value's sender misses the whole batch",
  cause:
    'The node withholds a whole batch from a neighbor that supplied one of its values. That neighbor never gets the rest of the batch.',
  fix: 'Record who sent each buffered value. Send each neighbor all the values except those that came from it. Skip empty batches.',
  /** Every flush skipped exactly the sender of its last value, even when that node lacked the other values. */
  *evidence(run) {
    const flushes = new Map<string, Batch[]>()
    const dests = new Map<string, Set<string>>()
    for (const batch of findBatches(run)) {
      const { src, dest, at } = batch.sent.event
      const key = `${src} ${at} ${JSON.stringify(batch.values)}`
      flushes.set(key, [...(flushes.get(key) ?? []), batch])
      dests.set(src, (dests.get(src) ?? new Set()).add(dest))
    }
    const examples: Evidence[] = []
    let skipCount = 0
    for (const flush of flushes.values()) {
      const [{ sent, values = [] } = { sent: undefined }] = flush
      const last = values.at(-1)
      if (sent === undefined || last === undefined) continue
      const { src, at } = sent.event
      const from = findSource(run, src, last)
      const recipients = new Set(flush.map(({ sent: { event } }) => event.dest))
      const peers = [...(dests.get(src) ?? [])]
      if (peers.some((peer) => recipients.has(peer) === (peer === from))) return
      if (from === undefined || recipients.size === peers.length) continue
      const missed = values.filter(
        (value) => findSource(run, src, value) !== from && !hasValue(run, from, value),
      )
      if (missed.length > 0) skipCount++
      for (const value of missed)
        examples.push(
          cite(
            [sent],
            `At ${formatTime(at)}, ${src} flushed ${formatValue(value)} and ${formatValue(last)} but skipped ${from}, the sender of ${formatValue(last)}. ${from} never got ${formatValue(value)}.`,
          ),
        )
    }
    if (skipCount >= minSkips) yield* examples
  },
}

/** An isolated skip could have another cause. */
const minSkips = 3

/** The client or node from which a node learned a value. */
function findSource({ trace, index }: Run, node: string, value: Value): string | undefined {
  const cause = index.replicaState.get(valueKey(value))?.learned.get(node)?.cause
  const event = trace.events[cause ?? -1]
  return event?.kind === 'deliver' ? event.src : undefined
}

function hasValue({ index }: Run, node: string, value: Value): boolean {
  return index.replicaState.get(valueKey(value))?.holders.has(node) ?? false
}
