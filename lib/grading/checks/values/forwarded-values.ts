import type { Value } from '../../../simulator/protocol/message.ts'
import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { getWritesByValue, parseValueKey, type SetWorkload } from './set-workload.ts'
import { findPayloadValues } from './values-in-message.ts'

/** A forward and the broadcast values in it. */
export type ValueForward = { forward: SentMessage; values: Value[] }

/** Everything that clients brought in. */
export function getWrittenValues(run: Run, workload: SetWorkload): Set<Value> {
  return new Set([...getWritesByValue(run, workload).keys()].map(parseValueKey))
}

/** The forwards of a run in the order they were sent, but for requests repeated because no answer came. */
export function findValueForwards(run: Run, workload: SetWorkload): ValueForward[] {
  const values = getWrittenValues(run, workload)
  return firstTries(run).map((forward) => ({
    forward,
    values: findPayloadValues(forward.event.body, values),
  }))
}

/** Milliseconds without an answer after which a request may be made again. */
const silenceMs = 250

/** The forwards without retries: the same request to the same node again, its answer overdue. */
function firstTries({ index }: Run): SentMessage[] {
  const asked = new Map<string, SentMessage>()
  return index.serverMessages.filter(isForward).filter((forward) => {
    const { src, dest, at, body } = forward.event
    // A one-way message asks for no answer, so silence is no reason to repeat it.
    if (body.msg_id === undefined) return true
    const said = `${src}>${dest} ${JSON.stringify({ ...body, msg_id: undefined })}`
    const before = asked.get(said)
    asked.set(said, forward)
    if (before === undefined || at - before.event.at < silenceMs) return true
    return (before.reply?.deliveries[0]?.at ?? Number.POSITIVE_INFINITY) <= at
  })
}
