import type { Value } from '../../../simulator/protocol/message.ts'
import { getContentKey, memoizePerContent } from '../../../simulator/trace/lazy-body.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findPayloadValues } from '../values-in-message.ts'
import { findWrites } from './set-workload.ts'

/** A forward and the broadcast values that it carries. */
export type ValueForward = { forward: SentMessage; values: readonly Value[] }

export function getWrittenValues(run: Run, workload: SetWorkload): Set<Value> {
  return new Set(findWrites(run, workload).keys())
}

/** A run's forwards in time order, excluding retries. */
export function findValueForwards(run: Run, workload: SetWorkload): ValueForward[] {
  const values = getWrittenValues(run, workload)
  const findValues = memoizePerContent((body) => findPayloadValues(body, values))
  return findFirstSends(run).map((forward) => ({
    forward,
    values: findValues(forward.event.body),
  }))
}

const minRetryDelayMs = 250

/** A retry repeats a request to the same node after at least `minRetryDelayMs` without a reply. */
function findFirstSends({ index }: Run): SentMessage[] {
  const lastSends = new Map<string, SentMessage>()
  return index.serverMessages.filter(isForward).filter((forward) => {
    const { src, dest, at, body } = forward.event
    // A one-way message expects no reply, so repeating it isn't a retry.
    if (body.msg_id === undefined) return true
    const requestKey = `${src}>${dest} ${getContentKey(body)}`
    const previous = lastSends.get(requestKey)
    lastSends.set(requestKey, forward)
    if (previous === undefined || at - previous.event.at < minRetryDelayMs) return true
    return (previous.reply?.deliveries[0]?.at ?? Number.POSITIVE_INFINITY) <= at
  })
}
