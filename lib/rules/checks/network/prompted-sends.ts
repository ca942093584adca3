import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'

/**
 * The sends whose rate a node doesn't choose, so that they aren't retries. `answers` go back to the peer whose message
 * the node was handling, as an ack does. `relays` follow from a client's request with no timer in between, and map to
 * that request. Each prompt excuses only one message of a type on a link, so a loop still counts.
 */
export const findPromptedSends = memoizePerRun((run) => {
  const answers = new Set<SentMessage>()
  const relays = new Map<SentMessage, SentMessage>()
  const excused = new Set<string>()
  const excuseOnce = (prompt: { id: number }, { event: { src, dest, body } }: SentMessage) => {
    const key = `${prompt.id} ${src} ${dest} ${body.type}`
    const isFirst = !excused.has(key)
    excused.add(key)
    return isFirst
  }
  for (const sent of run.index.serverMessages) {
    const { kind, from, message, arrival } = run.triggerOf(sent)
    if (kind === 'timer') continue
    if (from === sent.event.dest && excuseOnce(arrival, sent)) answers.add(sent)
    const request = kind === 'client' ? message : relays.get(message)
    if (request && excuseOnce(request.event, sent)) relays.set(sent, request)
  }
  return { answers, relays }
})
