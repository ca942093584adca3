import { isDeepStrictEqual } from 'node:util'
import { findCauseStep } from '../../../grading/checks/steps.ts'
import { findRemoval } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  getLastChange,
  listHolders,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
} from '../cluster/propagation.ts'
import { createDeadline } from '../expected/deadline.ts'
import { type ExpectedKey, expectKey } from '../expected/writes.ts'
import type { CellMark, TableCursor, TableFailure } from './table-model.ts'

/** One replica of a key. `entry` is the write that the mark is about. */
export type KeyReplica = {
  held: PropagatedValue[]
  lacking: PropagatedValue[]
  isUpToDate: boolean
  error?: { mark: CellMark; entry: PropagatedValue } | undefined
}

export type KeyJudgment = { expected: ExpectedKey; replicas: Map<string, KeyReplica> }

/**
 * Compares a key's running replicas with the reference model. A replica that differs is marked only if it discarded a write
 * that must survive, its deadline has passed, or the failed check names it. `writes` are all of the key's entries.
 */
export function judgeKey(
  network: NetworkView,
  key: string,
  writes: PropagatedValue[],
  { at, failure }: TableCursor,
): KeyJudgment {
  const current = writes.filter((write) => listHolders(write, at).length > 0)
  const winners = listNamedWinners(writes, at, failure)
  const blamed =
    winners.length > 1 ? undefined : (winners[0] ?? writes.find((write) => write === failure?.missing))
  const candidates: ExpectedKey =
    winners.length > 0 ? { kind: 'one-of', entries: winners } : expectKey(network, key, at)
  const expected = narrowCandidates(candidates, current, blamed)
  const getChangedAt = () => writes.reduce((last, write) => Math.max(last, getLastChange(write, at)), 0)
  const isOverdue = at >= createDeadline(network, at)(getChangedAt)

  function findError(node: string, { held, lacking, isUpToDate }: KeyReplica): KeyReplica['error'] {
    const repeat = failure?.result.steps?.find((step) => step.kind === 'repeat' && step.node === node)
    const repeated = held.find(({ value }) => value === repeat?.value)
    if (repeated) return { mark: 'duplicated', entry: repeated }
    // Writes of equal values share one entry, so the node can appear to hold the write that it lost.
    if (
      blamed &&
      node === failure?.node &&
      failure.result.reason === 'missing-sibling' &&
      presenceAt(blamed, node, failure.at)
    )
      return { mark: 'lost', entry: blamed }
    if (isUpToDate) return undefined
    const wasDiscarded = (write: PropagatedValue) => findRemoval(network, write, node, at)?.isCrash === false
    const isGone = (write: PropagatedValue) => !current.includes(write)
    const isDue =
      isOverdue ||
      winners.length > 1 ||
      (blamed && (node === failure?.node || !blamed.presence.has(node))) ||
      contradictsCheck(node, key, held, failure)
    const lost = lacking.find(
      (write) => (isDue || write === blamed) && (wasDiscarded(write) || isGone(write)),
    )
    if (lost) return { mark: 'lost', entry: lost }
    if (!isDue) return undefined
    const extras = held.filter((write) => !expected.entries.includes(write))
    const resurrected = extras.find(wasDiscarded)
    if (resurrected) return { mark: 'resurrected', entry: resurrected }
    if (lacking[0]) return { mark: 'missing', entry: lacking[0] }
    if (extras[0]) return { mark: 'wrong', entry: extras[0] }
    // If replicas picked different winners, no single one is at fault, but none of them has converged.
    if (held[0]) return { mark: 'diverged', entry: held[0] }
    return expected.entries[0] && { mark: 'missing', entry: expected.entries[0] }
  }

  const replicas = listRunningNodes(network.propagation, at).map((node): [string, KeyReplica] => {
    const held = current.filter((write) => presenceAt(write, node, at))
    const lacking =
      expected.kind === 'all-of' ? expected.entries.filter((write) => !held.includes(write)) : []
    const isUpToDate =
      expected.kind === 'all-of' && lacking.length === 0 && held.length === expected.entries.length
    const replica = { held, lacking, isUpToDate }
    return [node, { ...replica, error: findError(node, replica) }]
  })
  return { expected, replicas: new Map(replicas) }
}

/** The writes that the failed check allows to win. That holds only while the key has the writes that the check saw. */
function listNamedWinners(
  writes: PropagatedValue[],
  at: number,
  failure: TableFailure | undefined,
): PropagatedValue[] {
  const winners = writes.filter(({ value }) => failure?.result.winners?.includes(value))
  const isWrittenBy = (write: PropagatedValue, time: number) => (write.written?.at ?? 0) <= time
  const isOutdated = writes.some(
    (write) => isWrittenBy(write, at) !== (winners.includes(write) || isWrittenBy(write, failure?.at ?? at)),
  )
  return isOutdated ? [] : winners
}

/** Of several writes that may win, the failed check knows the right one. Otherwise, one that no node holds has lost. */
function narrowCandidates(
  expected: ExpectedKey,
  current: PropagatedValue[],
  blamed: PropagatedValue | undefined,
): ExpectedKey {
  if (expected.kind === 'all-of') return expected
  if (blamed && expected.entries.includes(blamed)) return { kind: 'all-of', entries: [blamed] }
  const entries = expected.entries.filter((write) => current.includes(write))
  return entries.length === 0 ? expected : { kind: entries.length === 1 ? 'all-of' : 'one-of', entries }
}

/** Whether the replica is still in the state that the failed check found to be wrong. */
function contradictsCheck(
  node: string,
  key: string,
  held: PropagatedValue[],
  failure: TableFailure | undefined,
): boolean {
  const comparison = findCauseStep(failure?.result.steps ?? [])?.comparison
  if (comparison?.node !== node || comparison.subject !== key) return false
  const wrong = comparison.rows.filter(({ role, value }) => role === 'has' && value !== undefined)
  return (
    wrong.length === held.length &&
    wrong.every(({ value }) => held.some(({ record }) => isDeepStrictEqual(record?.value, value)))
  )
}
