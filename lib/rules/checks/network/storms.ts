import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'

/**
 * Whether the traffic feeds itself, however much of it there is: most messages repeat a response that their node gave
 * earlier in the same cascade, and that cascade is still going. A timer or a client starts a new cascade, so gossip rounds
 * and retries never count. Neither does the reply to a request, or a flood with a hop limit, whose body differs at each hop.
 */
export function isSelfFeeding(run: Run): boolean {
  const { repeats, counted } = findRepeats(run)
  return repeats.length > counted / 2
}

/** The repeated responses in the cascades that are still going, out of `counted` messages. */
export const findRepeats = memoizePerRun((run) => {
  const positions = new Map<SentMessage, { cascade: number; hops: number }>()
  const firstHops = new Map<string, number>()
  const repeats: { sent: SentMessage; cascade: number }[] = []
  const ongoing = new Set<number>()
  let counted = 0
  for (const sent of run.index.serverMessages) {
    const { id, cause, src, dest, body } = sent.event
    const trigger = run.triggerOf(sent)
    const { cascade, hops } = (trigger.message && positions.get(trigger.message)) ?? {
      cascade: cause ?? id,
      hops: 0,
    }
    positions.set(sent, { cascade, hops: hops + 1 })
    // A run that is stopped in a handler ends at the moment of that delivery.
    if (((sent.deliveries[0] ?? sent.drops[0])?.at ?? Infinity) >= run.trace.end.at) ongoing.add(cascade)
    if (sent.isReply && !trigger.message?.isReply) continue
    counted++
    if (trigger.kind !== 'node') continue
    const key = `${cascade} ${src} ${dest} ${getContentKey(body)} ${getContentKey(trigger.body)}`
    const first = firstHops.get(key)
    if (first === undefined) firstHops.set(key, hops)
    else if (first !== hops) repeats.push({ sent, cascade })
  }
  return { repeats: repeats.filter(({ cascade }) => ongoing.has(cascade)).map(({ sent }) => sent), counted }
})

/** A few large messages can reach a limit on size and then stop by themselves, so such a limit never proves a storm. */
export function isStorm(run: Run): boolean {
  const { end, messageLoop } = run.trace
  // In real time, a message's cause is only a guess, by which fast gossip would seem to feed itself.
  if (messageLoop !== undefined) return messageLoop.length > 0
  const hasHitSizeLimit = end.kind === 'capped' && (end.cap === 'bytes' || end.cap === 'message-bytes')
  return !hasHitSizeLimit && isSelfFeeding(run)
}
