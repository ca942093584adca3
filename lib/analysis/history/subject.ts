import { type Body, isRecord } from '../../simulator/protocol/message.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'

/** A part of a node's state, as a trace records it. */
export type Observed = Pick<PropagatedValue, 'value' | 'record'>

/** The one part of the state that a history follows. Without a subject, it shows everything. */
export type HistorySubject =
  ({ kind: 'value' } & Observed) | { kind: 'key'; key: string } | { kind: 'member'; member: string }

export function belongsToSubject({ value, record }: Observed, subject: HistorySubject | undefined): boolean {
  switch (subject?.kind) {
    case undefined:
      return true
    case 'value':
      return value === subject.value
    case 'key':
      return record?.key === subject.key
    case 'member':
      return record?.node === subject.member
  }
}

/** Whether a client's write can affect the subject. In a store, that's any write to the same key. */
export function concernsSubject(request: Body, subject: HistorySubject | undefined): boolean {
  if (subject === undefined || subject.kind === 'member') return true
  if (subject.kind === 'value' && subject.record === undefined) return containsValue(request, subject.value)
  const key = subject.kind === 'key' ? subject.key : String(subject.record?.key)
  return isRecord(request.entries) ? Object.hasOwn(request.entries, key) : request.key === key
}
