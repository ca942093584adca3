import { formatJson } from '../../common/format.ts'
import type { CheckResult } from '../../report/report.ts'
import type { Run } from '../../rules/checks/run.ts'
import { findCauseStep, type Step } from '../../rules/checks/steps.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { type Body, isHeader, type Value } from '../../simulator/protocol/message.ts'
import { findFailedValue } from '../propagation/failure.ts'
import { listEditedTexts, type RecordedEdit } from './variable-edits.ts'

/** What a failure is about. Relevance is judged against this, and nothing else. */
export type Subject = {
  steps: Step[]
  cause: Step | undefined
  /** When the run broke the rule. */
  failsAt: number
  /** `failsAt`, or the time of the last step if that's later. */
  endsAt: number
  value: Value | undefined
  /** Whether the failure is about how fast the value spread. */
  isLate: boolean
  /** Whether the failure is about a number of messages, or their total size. */
  isCount: boolean
  /** The nodes of the steps, starting with the one at fault. */
  nodes: string[]
  /** Whether a recorded text has the value, or a store entry's key or value, as a whole word. */
  isMentionedIn(text: string): boolean
  /** Whether a message's payload has the value, or both the key and the value of a store entry. */
  isCarriedBy(body: Body): boolean
}

export function findSubject(check: CheckResult, run: Run): Subject {
  const { steps = [], at = 0 } = check
  const cause = findCauseStep(steps)
  const value = findFailedValue(check)
  const cited = steps.filter(({ isContext }) => !isContext)
  const named = [cause, ...cited.toReversed(), ...steps.toReversed()].flatMap((step) => [
    step?.node,
    step?.link?.from,
    step?.link?.to,
  ])
  // Variables hold a store entry's key and value, not its ID.
  const record = value === undefined ? undefined : run.index.replicaState.get(value)?.record
  const parts = value === undefined ? [] : Object.values(record ?? { value })
  const carried = (record ? [record.key, record.value] : parts).flatMap((part) =>
    listWords(JSON.stringify(part) ?? ''),
  )
  const words = new Set(parts.flatMap((part) => (typeof part === 'object' ? [] : listWords(String(part)))))
  // A string of emoji or punctuation has no words, and an escape runs into the next one.
  const strings = parts.flatMap((part) => (typeof part === 'string' ? formatJson(part) : []))
  return {
    steps,
    cause,
    failsAt: at,
    endsAt: Math.max(at, ...steps.map((step) => step.at)),
    value,
    isLate: check.picture === 'spread',
    isCount: check.tally !== undefined,
    nodes: [...new Set(named)].filter((node): node is string => run.nodes.includes(node ?? '')),
    isMentionedIn: (text) =>
      listWords(text).some((word) => words.has(word)) || strings.some((string) => text.includes(string)),
    isCarriedBy(body) {
      const payload = listWords(JSON.stringify(Object.entries(body).filter(([name]) => !isHeader(name))))
      return carried.length > 0 && carried.every((word) => payload.includes(word))
    },
  }
}

function listWords(text: string): string[] {
  return text.match(/[\p{L}\p{N}_]+(\.\d+)?/gu) ?? []
}

/** A call's discarded reply that had the value, for a node that didn't get it in time. Other discarded replies are harmless. */
export function findDiscardedReply(call: RecordedCall, { value, failsAt, isCarriedBy }: Subject, run: Run) {
  if (value === undefined || call.at > failsAt) return undefined
  const getsValueAt = (node: string) => run.replicas.learned(value).get(node)?.at ?? Infinity
  return call.discardedReplies?.find(
    ({ dest, body }) => getsValueAt(call.node) <= call.at && getsValueAt(dest) > failsAt && isCarriedBy(body),
  )
}

export const editsSubject = (edit: RecordedEdit, subject: Subject) =>
  listEditedTexts(edit).some(subject.isMentionedIn)

export function removesSubject(edit: RecordedEdit, { isMentionedIn }: Subject): boolean {
  if (edit.kind !== 'value') return edit.kind === 'removed' && edit.members.some(isMentionedIn)
  const isKey = edit.to === undefined && edit.path.length > 1 && isMentionedIn(edit.path.at(-1) ?? '')
  return isKey || (isMentionedIn(edit.from ?? '') && !isMentionedIn(edit.to ?? ''))
}

export function editsPeer(edit: RecordedEdit, node: string, { nodes }: Subject): boolean {
  return listEditedTexts(edit)
    .flatMap(listWords)
    .some((word) => word !== node && nodes.slice(0, 2).includes(word))
}

/** Whether an edit is to what a node keeps for a peer that isn't on the link that failed. */
export function editsOtherLink({ path }: RecordedEdit, { cause }: Subject, { nodes }: Run): boolean {
  const link = cause?.link
  return link !== undefined && path.some((key) => nodes.includes(key) && key !== link.from && key !== link.to)
}
