import { formatObserved, formatTime } from '../../common/format.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { ValueReplicas } from '../../simulator/trace/replica-state.ts'
import { cite } from '../checks/evidence.ts'
import { memoizePerRun } from '../checks/memoize-per-run.ts'
import type { Run } from '../checks/run.ts'
import { findSearchToken } from '../checks/store/explain.ts'
import { findValuesInBody } from '../checks/values-in-message.ts'
import type { Mistake } from './mistake.ts'

/** The run must continue this long after the last forward, or a retry might still have been due. */
const retryWindowMs = 1000

export const fireAndForget: Mistake = {
  slug: 'fire-and-forget',
  title: "Lost values aren't resent in time",
  cause:
    "A dropped value isn't resent before the run ends. " +
    'Look for missing acks, ignored RPC errors, a timeout or interval that is too long, ' +
    'or retry code that never runs.',
  fix: 'Check that a retry or a round of gossip resends each lost value, and that it runs at least once a second.',
  exampleTask: '1.5',
  *evidence(run) {
    // This comes first, because nodes that resend their whole state have millions of sends to list.
    if (hasResent(run)) return
    const byToken = indexByToken(run)
    const sends = [...findTokenSends(run, byToken)]
    // Messages of other types, such as digests, suggest a repair mechanism with a different bug.
    const payloadTypes = new Set(sends.map(({ sent }) => sent.event.body.type))
    if (run.forwards().some(({ event }) => !payloadTypes.has(event.body.type))) return
    if (run.endsAt < (sends.at(-1)?.sent.event.at ?? 0) + retryWindowMs) return
    for (const { sent, token } of sends) {
      const { src, dest, at } = sent.event
      const { value, record, learned, holders } = byToken.get(token) as ValueReplicas
      const drop = sent.drops.find(({ reason }) => reason === 'partition' || reason === 'loss')
      // A node that no longer has the value can't resend it.
      if (drop === undefined || learned.has(dest) || !holders.has(src)) continue
      const outcome = drop.reason === 'loss' ? 'the network lost it' : `the partition "${drop.by}" dropped it`
      yield cite(
        [learned.get(src), sent],
        `${src} sent ${formatObserved({ value, record })} to ${dest} at ${formatTime(at)}, and ${outcome}. ` +
          `No node resent a value between then and the end of the run, at ${formatTime(run.endsAt)}.`,
      )
    }
  },
  isRefutedBy: (run) => hasResent(run),
}

/** Whether a node sent a value at two different times, without having received it again. */
export const hasResent = memoizePerRun((run): boolean => {
  const firstSentAt = new Map(run.nodes.map((node) => [node, new Map<Value, number>()]))
  const tokens = new Set(indexByToken(run).keys())
  for (const sent of run.forwards()) {
    const { src, at, body } = sent.event
    const times = firstSentAt.get(src)
    const { body: trigger } = run.triggerOf(sent)
    const received = trigger && findValuesInBody(trigger, tokens)
    for (const token of findValuesInBody(body, tokens)) {
      const first = times?.get(token)
      if (first === undefined) times?.set(token, at)
      else if (at > first && !received?.has(token)) return true
    }
  }
  return false
})

/** The values of a set or the entries of a store, by a part that can't appear in a message by coincidence. */
function indexByToken({ index }: Run): Map<Value, ValueReplicas> {
  return new Map(
    [...index.replicaState.values()].flatMap((replicas) => {
      const token = findSearchToken(replicas.record?.value ?? replicas.value)
      return token === undefined ? [] : [[token, replicas]]
    }),
  )
}

function* findTokenSends(run: Run, byToken: Map<Value, ValueReplicas>) {
  const tokens = new Set(byToken.keys())
  for (const sent of run.forwards())
    for (const token of findValuesInBody(sent.event.body, tokens)) yield { sent, token }
}
