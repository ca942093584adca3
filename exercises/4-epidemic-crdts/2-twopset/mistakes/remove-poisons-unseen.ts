import {
  type AckedWrite,
  coerceToOtherType,
  findAckedWrites,
  formatTime,
  formatValue,
  type Mistake,
  type Run,
  type SetWorkload,
} from '#checks'
import { containsValue, type Operation } from '#trace'
import { workload } from '../bounds.ts'
import { findRemoveRequests } from '../checks/removals.ts'

export const removePoisonsUnseen: Mistake = {
  slug: 'remove-poisons-unseen',
  title: 'Removing what is not there leaves a tombstone',
  cause:
    'The tombstone is set before, or without, a look at whether the element is there. The client is told that nothing was removed, and when the element is added later it never shows.',
  fix: 'Look first: if the element is not there, throw node.error(20, …) and change nothing. Only then put it among the removed.',
  supersedes: ['removes-anything', 'removes-twice'],
  /** What a client tried to remove where it was not shown is not shown there when it is added later. */
  evidence(run) {
    const removes = findRemoveRequests(run, workload)
    const missing = findAckedWrites(run, workload, { removed: true }).filter(({ isVisible }) => !isVisible)
    // Who does not show what no client had asked to remove errs in something else.
    const asked = ({ value, operation }: AckedWrite) =>
      removes.some((remove) => remove.value === value && remove.arrival.id < arrivalOf(operation)) ||
      isMergedOut(run, workload, value)
    if (!missing.every(asked)) return undefined
    for (const { operation, value } of missing) {
      const { node, invokedAt } = operation
      const ofValue = removes.filter((remove) => remove.value === value)
      // Where it was rightly removed, anywhere, or merged in as removed, it should not be shown.
      if (ofValue.some(({ wasVisible }) => wasVisible) || isMergedOut(run, workload, value)) continue
      // Whoever takes 1 for "1" has removed the other.
      const twin = coerceToOtherType(value)
      if (twin !== undefined && run.index.operations.some(({ request }) => containsValue(request, twin)))
        continue
      const vain = ofValue.find(
        (remove) => remove.operation.node === node && remove.arrival.id < arrivalOf(operation),
      )
      if (vain === undefined) continue
      const { reply } = vain.operation
      const said =
        reply?.body.type === 'error' ? `error ${formatValue(reply.body.code)}` : formatValue(reply?.body.type)
      return `At ${formatTime(vain.arrival.at)} ${node} did not show ${formatValue(value)}, and was asked to remove it; it answered ${said}. At ${formatTime(invokedAt)} ${formatValue(value)} was added there, acknowledged, and not shown.`
    }
    return undefined
  },
}

function arrivalOf({ sent }: Operation): number {
  return sent.deliveries[0]?.id ?? 0
}

function isMergedOut({ index }: Run, { merge }: SetWorkload, value: unknown): boolean {
  return index.operations.some(({ request }) => {
    const list = request[merge?.tombstones ?? '']
    return Array.isArray(list) && list.some((other) => other === value)
  })
}
