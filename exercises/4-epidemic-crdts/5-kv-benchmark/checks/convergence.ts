import {
  describeStoreChange,
  describeWrite,
  type EntrySpan,
  explainMissingWrite,
  type Finding,
  fail,
  findPartitions,
  formatKeyValue,
  formatList,
  formatTime,
  getStoreHistory,
  holds,
  lastHealTime,
  type Run,
  runEndTime,
} from '#checks'
import { findWrite, getWrites, wasDelivered } from './writes.ts'

/** Within `withinMs` of the last write or heal, all replicas must be equal and stop changing. */
export function checkConvergence(run: Run, withinMs: number): Finding {
  const deadline = findDeadline(run, withinMs)
  if (deadline === undefined)
    return {
      kind: 'skipped',
      skipReason: 'Not checked: there were no writes, or the run ended before the convergence deadline.',
    }
  const rule = `Replicas should converge within ${formatTime(withinMs)} of the last write or heal`
  const divergence = findDivergence(run, deadline)
  if (divergence !== undefined) {
    const { newest, upToDateNodes, staleNode, staleEntry } = divergence
    const write = findWrite(run, newest)
    const staleWrite = findWrite(run, staleEntry)
    const steps = write
      ? [describeWrite(write), ...explainMissingWrite(run, write, staleNode, deadline)]
      : [describeStoreChange(run, newest.startEvent)]
    return fail({
      reason: 'not-converged',
      message: `${rule}. ${formatList(upToDateNodes)} had ${formatKeyValue(newest)}, but ${staleNode} had ${formatKeyValue(staleEntry)}.`,
      at: deadline,
      value: newest.entryId,
      expected: newest.value,
      actual: staleEntry?.value,
      steps: [staleWrite && describeWrite(staleWrite), ...steps],
    })
  }
  for (const event of run.trace.events) {
    if (event.at <= deadline || (event.kind !== 'learn' && event.kind !== 'forget')) continue
    return fail({
      reason: 'changed-after-deadline',
      message: `${rule}, but ${event.node}'s store changed after the deadline at ${formatTime(deadline)}.`,
      value: event.value,
      steps: [describeStoreChange(run, event)],
    })
  }
  return holds
}

/** Undefined if there were no writes, or if the run ended before the deadline. */
export function findDeadline(run: Run, withinMs: number): number | undefined {
  const lastWrite = getWrites(run).at(-1)
  if (lastWrite === undefined) return undefined
  const deadline = Math.max(lastWrite.received.at, lastHealTime(findPartitions(run)) ?? 0) + withinMs
  return deadline <= runEndTime(run) ? deadline : undefined
}

/**
 * The first key on which the live nodes disagree at a given time, and the newest write that a replica lacks.
 * A write that never reached the replica comes first, because one that did may have rightly lost a conflict.
 */
export function findDivergence(run: Run, at: number) {
  const history = getStoreHistory(run)
  const nodes = [...run.index.liveNodes]
  const eventId = run.trace.events.find((event) => event.at > at)?.id
  const getWriteOrder = (span: EntrySpan) => findWrite(run, span)?.received.id ?? span.startEvent.id
  for (const key of history.observedKeys) {
    const getEntry = (node: string) => history.entryAt(node, key, eventId)
    const gaps = nodes
      .flatMap((node) => getEntry(node) ?? [])
      .sort((a, b) => getWriteOrder(b) - getWriteOrder(a))
      .filter((span, index, sorted) => span.entryId !== sorted[index - 1]?.entryId)
      .flatMap((newest) => {
        const upToDateNodes = nodes.filter((node) => getEntry(node)?.entryId === newest.entryId)
        return nodes
          .filter((node) => !upToDateNodes.includes(node))
          .map((staleNode) => ({ newest, upToDateNodes, staleNode, staleEntry: getEntry(staleNode) }))
      })
    const undelivered = gaps.find(({ newest, staleNode }) => {
      const write = findWrite(run, newest)
      return write && !history.everStored(staleNode, newest) && !wasDelivered(run, write, staleNode)
    })
    if (gaps.length > 0) return undelivered ?? gaps[0]
  }
  return undefined
}
