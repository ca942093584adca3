import { describeStoreChange, type Finding, fail, holds, type Run } from '#checks'
import { explainDeviation } from './model.ts'
import { getVvModeWrites } from './vectors.ts'
import {
  describeWrites,
  findNewerVersion,
  findStoredWrites,
  formatVersion,
  formatVersions,
} from './writes.ts'

/** In vv mode, a node may discard a version only if it has one that dominates it. */
export function checkNoDroppedVersions(run: Run): Finding {
  const writes = getVvModeWrites(run)
  for (const event of run.trace.events) {
    if (event.kind !== 'forget') continue
    const [write, duplicate] = writes.filter(({ entryId }) => entryId === event.value)
    // The observer can't distinguish two writes of the same value.
    if (write === undefined || duplicate !== undefined) continue
    // A handler's `learn` events precede its `forget` events, so this includes any replacement.
    const remaining = findStoredWrites(run, event.node, write.key, event)
    if (findNewerVersion(write, remaining)) continue
    const deviation = explainDeviation(run, write, event.node, event.at) ?? [describeStoreChange(run, event)]
    return fail({
      reason: 'version-dropped',
      message: `${event.node} discarded ${formatVersion(write)} and kept ${formatVersions(remaining)}. A version must stay until another one dominates it.`,
      at: event.at,
      value: write.entryId,
      steps: [...describeWrites(run, write.key, event, write), ...deviation],
    })
  }
  return holds
}
