import { groupBy } from '../../../common/collections.ts'
import { formatTime, formatValue } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import { containsValue, type ValueReplicas } from '../../../simulator/trace/trace-index.ts'
import { cite } from '../evidence.ts'
import type { Run } from '../run.ts'
import { findSearchToken } from '../store/explain.ts'
import { findValuesInBody } from '../values-in-message.ts'
import type { Mistake } from './mistake.ts'

/** The run must continue this long after the last forward, or a retry might still have been due. */
const retryWindowMs = 1000

export const fireAndForget: Mistake = {
  slug: 'fire-and-forget',
  title: 'No retries',
  cause:
    'A dropped value is never resent. Look for missing acks, ignored RPC errors, an RPC timeout that is too long or retry code that never runs.',
  fix: 'Resend each value every 500 ms to 1 s until the peer acks it. Or, if the task allows it, send all values in every round of gossip.',
  exampleTask: '1.5',
  *evidence(run) {
    const byToken = indexByToken(run)
    const sends = findTokenSends(run, byToken)
    // Messages of other types, such as digests, suggest a repair mechanism with a different bug.
    const payloadTypes = new Set(sends.map(({ sent }) => sent.event.body.type))
    if (run.forwards().some(({ event }) => !payloadTypes.has(event.body.type))) return
    if (run.endsAt < (sends.at(-1)?.sent.event.at ?? 0) + retryWindowMs || hasResent(run)) return
    for (const { sent, token } of sends) {
      const { src, dest, at } = sent.event
      const { value, record, learned, holders } = byToken.get(token) as ValueReplicas
      const drop = sent.drops.find(({ reason }) => reason === 'partition' || reason === 'loss')
      // A node that no longer has the value can't resend it.
      if (drop === undefined || learned.has(dest) || !holders.has(src)) continue
      const outcome = drop.reason === 'loss' ? 'the network lost it' : `the partition "${drop.by}" dropped it`
      yield cite(
        [learned.get(src), sent],
        `${src} sent ${record ? value : formatValue(value)} to ${dest} at ${formatTime(at)}, and ${outcome}. No node ever resent a value.`,
      )
    }
  },
  isRefutedBy: hasResent,
}

/** Whether a node sent a value at two different times, without having received it again. */
export function hasResent(run: Run): boolean {
  const byToken = indexByToken(run)
  const sends = findTokenSends(run, byToken)
  return [...groupBy(sends, ({ sent, token }) => `${sent.event.src} ${typeof token} ${token}`).values()].some(
    ([first, ...later]) =>
      later.some(
        ({ sent, token }) =>
          sent.event.at > first.sent.event.at && !containsValue(run.triggerOf(sent).body, token),
      ),
  )
}

/** The values of a set or the entries of a store, by a part that can't appear in a message by coincidence. */
function indexByToken({ index }: Run): Map<Value, ValueReplicas> {
  return new Map(
    [...index.replicaState.values()].flatMap((replicas) => {
      const token = findSearchToken(replicas.record?.value ?? replicas.value)
      return token === undefined ? [] : [[token, replicas]]
    }),
  )
}

function findTokenSends(run: Run, byToken: Map<Value, ValueReplicas>) {
  const tokens = new Set(byToken.keys())
  return run
    .forwards()
    .flatMap((sent) => [...findValuesInBody(sent.event.body, tokens)].map((token) => ({ sent, token })))
}
