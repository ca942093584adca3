import { estimateWidth } from '../../common/abbreviate.ts'
import { groupBy, sum } from '../../common/collections.ts'
import { formatValue, pluralize } from '../../common/format.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { isLwwMode } from '../../rules/checks/store/write-order.ts'
import type { RegisterStoreSpec } from '../../simulator/trace/replica-spec.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import {
  findRemoval,
  formatStored,
  getLastChange,
  getOriginTime,
  hasUnusualKey,
  isOrigin,
  listHolders,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
} from '../propagation/propagation.ts'
import { createDeadline } from './deadline.ts'
import { describeLostWrite, findLostWrite, formatShort } from './lost-write.ts'
import {
  areEqual,
  conjugateMark,
  isComplete,
  type Mark,
  type Moment,
  type Replica,
  type ReplicaItem,
  type ReplicaModel,
} from './model.ts'
import { findNewestEntries, listReadings } from './read-versions.ts'
import { findSurvivingWrites, getRegisterWrites, type RegisterWrite } from './register-writes.ts'
import { hasUnknownRequest, withoutJudgment } from './undecided.ts'

/** A key-value store. A replica is correct if it has exactly the writes that must survive. */
export function createRegisterStoreModel({ conflicts }: RegisterStoreSpec): ReplicaModel {
  return {
    noun: 'key',
    hasText: true,
    listItems(moment) {
      const keepsSiblings = conflicts === 'siblings' && !isLwwMode(moment.network)
      return listRegisters(moment.network).map((register) => compareKey(register, keepsSiblings, moment))
    },
    summarize(keys, _running, everywhere) {
      if (keys.length === 0) return 'No keys written yet'
      const accepted = keys.filter(({ expected }) => expected !== '')
      if (accepted.length === 0) return 'No write has been accepted yet'
      return `${accepted.filter(isComplete).length} of ${pluralize(accepted.length, 'key')} as expected ${everywhere}`
    },
  }
}

/** `entries` are all the values that the key has during the run. */
type Register = { key: string; entries: PropagatedValue[]; width: number }

const listRegisters = memoizePerRun((network: NetworkView): Register[] => {
  const ordered = network.propagation.values.toSorted(
    (a, b) => Number(hasUnusualKey(a)) - Number(hasUnusualKey(b)),
  )
  return [...groupBy(ordered, ({ record }) => String(record?.key))].map(([key, entries]) => ({
    key,
    entries: entries.sort((a, b) => getOriginTime(a) - getOriginTime(b)),
    width: measureWidestReplica(entries),
  }))
})

/** The widest list of siblings that any node has during the run. */
function measureWidestReplica(entries: PropagatedValue[]): number {
  const spans = entries.flatMap((entry) => {
    const width = estimateWidth(formatStored(entry)) + ', '.length
    return [...entry.presence].flatMap(([node, intervals]) =>
      intervals.map(({ from, to }) => ({ node, from, to, width })),
    )
  })
  let widest = Math.max(...entries.map((entry) => estimateWidth(formatStored(entry))))
  for (const own of groupBy(spans, ({ node }) => node).values()) {
    let held: typeof spans = []
    for (const span of own.sort((a, b) => a.from - b.from)) {
      held = [...held, span].filter(({ to }) => to > span.from)
      widest = Math.max(widest, sum(held.map(({ width }) => width)) - ', '.length)
    }
  }
  return widest
}

/** What every replica must converge to: all of `entries`, or the same one of them if it's undecided. */
type ExpectedKey = { entries: PropagatedValue[]; isUndecided: boolean }

/** `entry` is the write that the mark is about. */
type KeyError = { mark: Mark; entry: PropagatedValue }

/** What is known about one key across the cluster, at one moment. */
type KeyStatus = {
  writes: RegisterWrite[]
  /** The entries that some node holds. */
  current: PropagatedValue[]
  expected: ExpectedKey
  isOverdue: boolean
}

function assessKey({ key, entries }: Register, keepsSiblings: boolean, moment: Moment): KeyStatus {
  const { network, at } = moment
  const writes = (getRegisterWrites(network).get(key) ?? []).filter(({ received }) => received.at <= at)
  const current = entries.filter((entry) => listHolders(entry, at).length > 0)
  const expected = network.isLive
    ? expectFromReads(key, entries, writes, moment)
    : expectFromWrites(writes, current, keepsSiblings)
  function getChangedAt(): number {
    const readings = network.propagation.nodes.flatMap((node) => listReadings(moment, node, current))
    const restampedAt = readings.reduce((last, reading) => Math.max(last, reading.at), 0)
    return entries.reduce((last, entry) => Math.max(last, getLastChange(entry, at)), restampedAt)
  }
  const isOverdue = at >= createDeadline(network, at)(getChangedAt)
  return { writes, current, expected, isOverdue }
}

/** For a run that keeps to the task's rules, in which the requests decide the result. */
function expectFromWrites(
  writes: RegisterWrite[],
  current: PropagatedValue[],
  keepsSiblings: boolean,
): ExpectedKey {
  const survivors = [...new Set(findSurvivingWrites(writes, keepsSiblings).map(({ entry }) => entry))]
  return keepsSiblings ? { entries: survivors, isUndecided: false } : pickWinner(survivors, current)
}

/** For a playground. In lww mode, the vectors that reads return don't decide anything. */
function expectFromReads(
  key: string,
  entries: PropagatedValue[],
  writes: RegisterWrite[],
  moment: Moment,
): ExpectedKey {
  const newest = isLwwMode(moment.network) ? undefined : findNewestEntries(moment, key, writes)
  return {
    entries: entries.filter(({ value }) => newest?.includes(value)),
    isUndecided: newest === undefined,
  }
}

function listHeld(node: string, current: PropagatedValue[], at: number): PropagatedValue[] {
  return current.filter((entry) => presenceAt(entry, node, at))
}

function isExpected(held: PropagatedValue[], { entries, isUndecided }: ExpectedKey): boolean {
  return !isUndecided && held.length === entries.length && held.every((entry) => entries.includes(entry))
}

function findError(
  node: string,
  { current, expected, isOverdue }: KeyStatus,
  { at }: Moment,
): KeyError | undefined {
  const held = listHeld(node, current, at)
  if (!isOverdue || isExpected(held, expected)) return undefined
  const wasDiscarded = (entry: PropagatedValue) => findRemoval(entry, node, at)?.kind === 'forget'
  const lacking = expected.isUndecided ? [] : expected.entries.filter((entry) => !held.includes(entry))
  const isGone = (entry: PropagatedValue) => wasDiscarded(entry) || !current.includes(entry)
  const lost = lacking.find(isGone)
  if (lost) return { mark: 'lost', entry: lost }
  const extras = held.filter((entry) => !expected.entries.includes(entry))
  const resurrected = extras.find(wasDiscarded)
  if (resurrected) return { mark: 'resurrected', entry: resurrected }
  if (lacking[0]) return { mark: 'missing', entry: lacking[0] }
  if (extras[0]) return { mark: 'wrong', entry: extras[0] }
  // If replicas picked different winners, no single one is at fault, but none of them has converged.
  if (held[0]) return { mark: 'diverged', entry: held[0] }
  return expected.entries[0] && { mark: 'missing', entry: expected.entries[0] }
}

function compareKey(register: Register, keepsSiblings: boolean, moment: Moment): ReplicaItem {
  const { key, entries, width } = register
  const { network, at } = moment
  const status = assessKey(register, keepsSiblings, moment)
  const { writes, current, expected } = status
  // A graded run has a check to say which write was lost. An unknown request may rightly have overwritten it.
  const discarded =
    network.isLive && !hasUnknownRequest(moment)
      ? findLostWrite(writes, current, { ...moment, isOverdue: status.isOverdue })
      : undefined

  function read(node: string): Replica {
    const held = listHeld(node, current, at)
    const error = findError(node, status, moment)
    const [first] = held
    const loss =
      error ?? (discarded?.node === node ? ({ mark: 'lost', entry: discarded.entry } as const) : undefined)
    const replica = {
      isExpected: !error && isExpected(held, expected),
      mark: error?.mark,
      markedEntry: error?.entry,
      detail: loss && describeError(loss, held),
    }
    if (first === undefined) return { ...replica, state: 'absent' }
    const span = held.length === 1 && presenceAt(first, node, at)
    const upToDateState = span && isOrigin(span) ? 'origin' : 'present'
    const state = expected.isUndecided || isExpected(held, expected) ? upToDateState : 'stale'
    const reading = network.isLive
      ? listReadings(moment, node, held)
          .map(({ text }) => text)
          .join()
      : undefined
    return { ...replica, state, held, text: held.map(formatStored).join(', '), reading }
  }

  const label = formatValue(key)
  const item: ReplicaItem = {
    label,
    entries,
    exists: entries.some((entry) => getOriginTime(entry) <= at),
    expected: formatExpected(expected),
    isUndecided: expected.isUndecided,
    notice: discarded && describeLostWrite(discarded, writes, current, moment),
    width,
    read,
    describeMark(mark, where, nodes) {
      const [entry, ...others] = new Set(
        nodes.flatMap((node) => findError(node, status, moment)?.entry ?? []),
      )
      if (mark === 'diverged') return `Nodes picked different winners for ${label}`
      if (mark === 'wrong' && others.length > 0) return `The replicas of ${label} didn't converge on ${where}`
      const subject =
        entry && others.length === 0 ? `${label} = ${formatShort(entry)}` : `A write to ${label}`
      if (mark === 'wrong' && network.isLive) return `${subject} is still on ${where}`
      return `${subject} ${conjugateMark(mark)} on ${where}`
    },
  }
  if (!network.isLive) return item
  // A cell shows only values, so it can't say that the expected value has an old version.
  const upToDate = listRunningNodes(network.propagation, at)
    .map(read)
    .filter((replica) => replica.isExpected)
  return expected.isUndecided || !areEqual(upToDate) ? withoutJudgment(item, moment, status.isOverdue) : item
}

/** Of several writes that may win, one that no node holds has lost. */
function pickWinner(candidates: PropagatedValue[], current: PropagatedValue[]): ExpectedKey {
  const held = candidates.filter((entry) => current.includes(entry))
  const entries = held.length > 0 ? held : candidates
  return { entries, isUndecided: entries.length > 1 }
}

function formatExpected({ entries, isUndecided }: ExpectedKey): string {
  if (isUndecided && entries.length > 2) return `one of ${entries.length} writes`
  return entries.map(formatStored).join(isUndecided ? ' or ' : ', ')
}

function describeError({ mark, entry }: KeyError, held: PropagatedValue[]): string {
  return held.length === 1 && held[0] === entry ? `(${mark})` : `(${mark} ${formatShort(entry)})`
}
