import { withoutIds } from '../../../simulator/protocol/message.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/**
 * Whether the traffic feeds itself, however much of it there is: most forwards repeat a node's response to a message
 * that it already handled in the same cascade. A timer or a client starts a new cascade, so gossip rounds and retries
 * never count.
 */
export const isStorm = memoizePerRun((run) => {
  const cascades = new Map<SentMessage, number>()
  const firstTriggers = new Map<string, SentMessage>()
  let repeats = 0
  for (const sent of run.index.serverMessages) {
    const { id, cause, src, dest, body } = sent.event
    const trigger = run.triggerOf(sent)
    const cascade = (trigger.message && cascades.get(trigger.message)) ?? cause ?? id
    cascades.set(sent, cascade)
    if (trigger.kind !== 'node' || sent.isReply) continue
    const key = JSON.stringify([cascade, src, dest, withoutIds(body), withoutIds(trigger.body)])
    const first = firstTriggers.get(key)
    if (first === undefined) firstTriggers.set(key, trigger.message)
    else if (first !== trigger.message) repeats++
  }
  return repeats > run.forwards().length / 2
})

/** Whether finite traffic stopped the run, as opposed to a storm or to a loop in one handler. */
export function isHeavyTraffic(run: Run): boolean {
  const { end } = run.trace
  const messages = run.index.serverMessages
  if (end.kind !== 'capped') return false
  const isTraffic = ['events', 'log-lines'].includes(end.cap)
    ? 20 * messages.length > end.limit
    : ['messages', 'bytes'].includes(end.cap)
  const [middle, last] = [messages[messages.length >> 1]?.event, messages.at(-1)?.event]
  return isTraffic && (middle?.at !== last?.at || middle?.src !== last?.src) && !isStorm(run)
}
