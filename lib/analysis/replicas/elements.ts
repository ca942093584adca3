import { abbreviateValue } from '../../common/abbreviate.ts'
import { formatNumber, formatObserved, pluralize } from '../../common/format.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { Run } from '../../rules/checks/run.ts'
import { findSetUpdates, type SetUpdate } from '../../rules/checks/sets/element-histories.ts'
import type { Presence } from '../../rules/checks/sets/set-model.ts'
import type { SetWorkload } from '../../simulator/trace/replica-spec.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import {
  getFirstAppearance,
  getLastChange,
  type PropagatedValue,
  presenceAt,
} from '../propagation/propagation.ts'
import { createDeadline } from './deadline.ts'
import { type ComparedItem, conjugateMark, isComplete, type Moment, type ReplicaItem } from './model.ts'
import { hasUnknownRequest, listCrashes, withoutJudgment } from './undecided.ts'

// What the two kinds of set have in common.

/**
 * The state that every replica must converge to. It's `unwritten` before any client's add, `rejected` if every add got
 * an error, and `either` if it depends on the timing of gossip or on a request that wasn't acknowledged.
 */
export type Outcome = Presence | 'unwritten' | 'rejected' | 'either'

/** `updates` are the clients' adds and removes so far, and `deadline` is when every replica must reflect them. */
export type Element = {
  value: PropagatedValue
  updates: SetUpdate[]
  next: SetUpdate | undefined
  deadline: number
}

export const getRun = memoizePerRun(({ trace, index }: NetworkView) => new Run(trace, index))

/** A run has only one workload. */
const updatesByRun = new WeakMap<NetworkView, ReturnType<typeof findSetUpdates>>()

function listElements({ network, at }: Moment, workload: SetWorkload): Element[] {
  const updatesByValue = updatesByRun.getOrInsertComputed(network, () =>
    findSetUpdates(getRun(network), workload),
  )
  const getDeadline = createDeadline(network, at)
  return network.propagation.values.map((value) => {
    const all = updatesByValue.get(value.value) ?? []
    const updates = all.filter(({ arrival }) => arrival.at <= at)
    const deadline = getDeadline(() => Math.max(updates.at(-1)?.arrival.at ?? 0, getLastChange(value, at)))
    return { value, updates, next: all[updates.length], deadline }
  })
}

export const hasRemoves = ({ updates }: Element) => updates.some(({ kind }) => kind === 'remove')

/** Judges each element, but keeps the judgment only if the requests decide what a correct program has. */
export function compareElements(
  moment: Moment,
  workload: SetWorkload,
  judge: (element: Element) => ReplicaItem,
): ReplicaItem[] {
  const { at } = moment
  const mayHaveOtherUpdates = hasUnknownRequest(moment)
  const crashes = listCrashes(moment)
  return listElements(moment, workload).map((element) => {
    const item = judge(element)
    const { value, updates, deadline } = element
    // A node that forgets a tombstone may also take the element back.
    const mayHaveLostUpdates = crashes.some((crash) =>
      updates.some(
        ({ node, kind, arrival }) => node === crash.node || (kind === 'remove' && arrival.at <= crash.at),
      ),
    )
    if (!mayHaveOtherUpdates && !mayHaveLostUpdates) return item
    const isOnlyAdded = updates.length > 0 && !hasRemoves(element)
    if (isOnlyAdded && [...value.presence.keys()].some((node) => presenceAt(value, node, at))) return item
    const isLost = isOnlyAdded && !mayHaveOtherUpdates && at >= deadline && updates.some(({ ack }) => ack)
    const notice = isLost
      ? `Lost write: no running node has ${abbreviateValue(item.label, maxLabelLength, '...')}`
      : undefined
    return withoutJudgment({ ...item, notice }, moment, at >= deadline)
  })
}

export function expectAfterAdds({ value, updates }: Element): Outcome {
  if (updates.length === 0) return 'unwritten'
  if (updates.some(({ ack }) => ack)) return 'present'
  const isRejected = updates.every(({ operation }) => operation.reply?.body.type === 'error')
  return isRejected && value.presence.size === 0 ? 'rejected' : 'either'
}

const maxLabelLength = 24

export function describeElement(
  { value, updates }: Element,
  outcome: Outcome,
  at: number,
): Omit<ReplicaItem, 'read'> {
  const label = formatObserved(value)
  const subject = `Value ${abbreviateValue(label, maxLabelLength, '...')}`
  return {
    label,
    entries: [value],
    exists: updates.length > 0 || getFirstAppearance(value) <= at,
    expected: outcome === 'unwritten' ? '' : outcome,
    width: 'present'.length,
    describeMark(mark, where) {
      if (mark !== 'wrong') return `${subject} ${conjugateMark(mark)} on ${where}`
      return outcome === 'unwritten'
        ? `${subject} is on ${where}, but no client wrote it`
        : `${subject} was removed, but is on ${where}`
    },
  }
}

/** This counts values, because in steady traffic every node lacks the newest one. `where` ends the sentence. */
export function summarizeElements(items: ComparedItem[], where: string): string {
  if (items.length === 0) return 'No values written yet'
  if (items.every(({ expected }) => expected === 'rejected')) return 'Every write was rejected'
  return `${formatNumber(items.filter(isComplete).length)} of ${pluralize(items.length, 'value')} ${where}`
}
