// How a run sees a store's state. An observed key costs a read after every event, so a large run observes only a few.
// Clients read all of them, at the few moments that decide the verdict.
import { groupBy } from '../../common/collections.ts'
import { isRecord } from '../../simulator/protocol/message.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import { findKeyDeadline } from '../checks/store/settled-keys.ts'
import { convergeWithinMs } from './replicas.ts'

/** The keys to observe: all of them if there are at most `maxCount`, and otherwise the oldest and the newest. */
export function sampleKeys(writes: { key: string }[], maxCount = 2): string[] {
  const keys = [...new Set(writes.map(({ key }) => key))]
  return keys.filter((_, index) => keys.length <= maxCount || index === 0 || index === keys.length - 1)
}

const afterDeadlineMs = 50

/** A key isn't read at its deadline if another read follows this soon. */
const minGapMs = 1000

/** A backlog has hundreds of keys with the same deadline, so a sample shows whether it drained in time. */
const maxDeadlineReads = 100

/**
 * Makes clients read every written key on every node at `finalAt`. So that a later write can't hide any damage, they also
 * read a key just after each of its deadlines, and just before the write that follows one.
 */
export function readEveryKey(draft: PlanDraft, finalAt: number): PlanDraft {
  const { nodes, operations, observe } = draft
  if (observe === undefined) throw new Error('The plan needs "observe", which says how to read a key.')
  const faults = draft.faults.filter((fault) => fault.kind === 'partition' || fault.kind === 'loss')
  const intervals = [...groupBy(listKeyWrites(draft), ({ key }) => key)].flatMap(([key, writes]) =>
    writes.flatMap(({ at }, index) => {
      const from = findKeyDeadline(at, faults, convergeWithinMs) + afterDeadlineMs
      const next = writes[index + 1]
      return next && next.at < from ? [] : { key, from, to: next?.at ?? finalAt }
    }),
  )
  // A single node has nothing to be late for, and a read would interrupt its idle time.
  const long = intervals.filter(({ from, to }) => nodes.length > 1 && to - from > minGapMs)
  const stride = Math.ceil(long.length / maxDeadlineReads)
  const sampled = long.filter((_, index) => index % stride === 0 || index === long.length - 1)
  const lastClient = operations.reduce((last, { client }) => Math.max(last, Number(client.slice(1))), 0)
  const reads = [
    ...sampled.map(({ key, from }) => ({ key, at: from })),
    ...intervals.map(({ key, to }) => ({ key, at: to })),
  ]
    .flatMap(({ key, at }) => nodes.map((node) => ({ at, node, body: { ...observe.request, key } })))
    .map((read, index) => ({ ...read, client: `c${lastClient + 1 + index}` }))
  // The sort is stable, so a read precedes a write in the same millisecond.
  return { ...draft, operations: [...reads, ...operations].sort((a, b) => a.at - b.at) }
}

function listKeyWrites({ operations }: PlanDraft): { at: number; key: string }[] {
  return operations
    .flatMap(({ at, body: { key, value, entries } }) => {
      if (isRecord(entries)) return Object.keys(entries).map((key) => ({ at, key }))
      return typeof key === 'string' && value !== undefined ? { at, key } : []
    })
    .sort((a, b) => a.at - b.at)
}
