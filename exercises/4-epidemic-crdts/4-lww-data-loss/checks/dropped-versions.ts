import { describeStoreChange, type Finding, fail, holds, type Run } from '#checks'
import type { EventOf } from '#trace'
import { explainDeparture } from './model.ts'
import { getVvModeWrites } from './vectors.ts'
import {
  describeWrites,
  findNewerVersion,
  findStoredWrites,
  formatVersion,
  formatVersions,
  type VersionedWrite,
} from './writes.ts'

type DroppedVersion = { event: EventOf<'forget'>; write: VersionedWrite; remaining: VersionedWrite[] }

/** Versions that a node discarded in vv mode without having one that dominates them. */
export function findDroppedVersions(run: Run): DroppedVersion[] {
  const writes = getVvModeWrites(run)
  return run.trace.events.flatMap((event) => {
    if (event.kind !== 'forget') return []
    const [write, duplicate] = writes.filter(({ entryId }) => entryId === event.value)
    // The observer can't distinguish two writes of the same value.
    if (write === undefined || duplicate !== undefined) return []
    // A handler's `learn` events precede its `forget` events, so this includes any replacement.
    const remaining = findStoredWrites(run, event.node, write.key, event)
    return findNewerVersion(write, remaining) ? [] : [{ event, write, remaining }]
  })
}

export function checkNoDroppedVersions(run: Run): Finding {
  const [first] = findDroppedVersions(run)
  if (first === undefined) return holds
  const { event, write, remaining } = first
  return fail({
    reason: 'version-dropped',
    message: `${event.node} discarded ${formatVersion(write)} and kept ${formatVersions(remaining)}. A version must stay until another one dominates it.`,
    at: event.at,
    value: write.entryId,
    steps: [
      ...describeWrites(run, write.key, event, write),
      ...(explainDeparture(run, write, event.node, event.at) ?? [describeStoreChange(run, event)]),
    ],
  })
}
