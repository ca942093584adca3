import { sum } from '../../../common/collections.ts'
import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'

/**
 * Whether the traffic feeds itself, however much of it there is: most messages repeat a node's response to a message
 * that it already handled in the same cascade, and that cascade never ends. A timer or a client starts a new cascade, so
 * gossip rounds and retries never count. Neither does the reply to a request, or a flood that a hop limit has ended.
 */
export const isStorm = memoizePerRun((run) => {
  const cascades = new Map<SentMessage, number>()
  const firstTriggers = new Map<string, SentMessage>()
  const repeats = new Map<number, number>()
  const ongoing = new Set<number>()
  let counted = 0
  for (const sent of run.index.serverMessages) {
    const { id, cause, src, dest, body } = sent.event
    const trigger = run.triggerOf(sent)
    const cascade = (trigger.message && cascades.get(trigger.message)) ?? cause ?? id
    cascades.set(sent, cascade)
    // A run that is stopped in a handler ends at the moment of that delivery.
    if (((sent.deliveries[0] ?? sent.drops[0])?.at ?? Infinity) >= run.trace.end.at) ongoing.add(cascade)
    if (sent.isReply && !trigger.message?.isReply) continue
    counted++
    if (trigger.kind !== 'node') continue
    const key = `${cascade} ${src} ${dest} ${getContentKey(body)} ${getContentKey(trigger.body)}`
    const first = firstTriggers.get(key)
    if (first === undefined) firstTriggers.set(key, trigger.message)
    else if (first !== trigger.message) repeats.set(cascade, (repeats.get(cascade) ?? 0) + 1)
  }
  return sum([...ongoing].map((cascade) => repeats.get(cascade) ?? 0)) > counted / 2
})
