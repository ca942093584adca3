import {
  type Finding,
  findVersionedWrites,
  formatTime,
  getConflictMode,
  getReplicaHistory,
  holds,
  isDominated,
  type Run,
  type VersionedWrite,
} from '#checks'
import type { EventOf } from '#trace'
import { historyOf, versionsText, versionText } from './version-words.ts'

/** A version that a node no longer showed though nothing it held covers it. */
export type Dropped = { event: EventOf<'forget'>; written: VersionedWrite; left: VersionedWrite[] }

/** In vv mode, in the order in which it happened. */
export function droppedIn(run: Run): Dropped[] {
  if (getConflictMode(run) === 'lww') return []
  const writes = new Map<string, VersionedWrite[]>()
  for (const written of findVersionedWrites(run))
    writes.set(written.label, [...(writes.get(written.label) ?? []), written])
  const knowing = getReplicaHistory(run)
  return run.trace.events.flatMap((event): Dropped[] => {
    if (event.kind !== 'forget') return []
    const [written, twin] = writes.get(event.value as string) ?? []
    // Of equal values written twice nobody can tell here which of them is gone.
    if (written === undefined || twin !== undefined) return []
    // What a step brings is told before what it takes, so the newcomers are among them.
    const held = knowing.keysAt(event.node, event).flatMap((key) => writes.get(JSON.parse(key)) ?? [])
    const left = held.filter(({ key }) => key === written.key)
    return isDominated(written, left) ? [] : [{ event, written, left }]
  })
}

/** What a node has shown it goes on showing, until it shows a version that covers it. */
export function losesOnlyCovered(run: Run): Finding {
  const [first] = droppedIn(run)
  if (first === undefined) return holds
  const { event, written, left } = first
  const cause = run.trace.events[event.cause ?? -1]
  const when = cause?.kind === 'deliver' ? `when a message from ${cause.src} arrived` : 'by itself'
  const rest =
    left.length === 0
      ? 'It showed no version of that key any more.'
      : `What it still showed was ${versionsText(left)}, and that does not cover it: who wrote that had not read ${versionText(written)}.`
  return {
    kind: 'fails',
    at: event.at,
    message: `At ${formatTime(event.at)}, ${when}, ${event.node} stopped showing ${versionText(written)} of ${JSON.stringify(written.key)}. ${rest}`,
    chain: historyOf(run, written.key, event),
  }
}
