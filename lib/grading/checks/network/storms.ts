import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'

/**
 * Whether the traffic feeds itself, however much of it there is: most messages repeat a node's response to a message
 * that it already handled in the same cascade. A timer or a client starts a new cascade, so gossip rounds and retries
 * never count. Neither does the reply to a request.
 */
export const isStorm = memoizePerRun((run) => {
  const cascades = new Map<SentMessage, number>()
  const firstTriggers = new Map<string, SentMessage>()
  let [counted, repeats] = [0, 0]
  for (const sent of run.index.serverMessages) {
    const { id, cause, src, dest, body } = sent.event
    const trigger = run.triggerOf(sent)
    const cascade = (trigger.message && cascades.get(trigger.message)) ?? cause ?? id
    cascades.set(sent, cascade)
    if (sent.isReply && !trigger.message?.isReply) continue
    counted++
    if (trigger.kind !== 'node') continue
    const key = `${cascade} ${src} ${dest} ${getContentKey(body)} ${getContentKey(trigger.body)}`
    const first = firstTriggers.get(key)
    if (first === undefined) firstTriggers.set(key, trigger.message)
    else if (first !== trigger.message) repeats++
  }
  return repeats > counted / 2
})
