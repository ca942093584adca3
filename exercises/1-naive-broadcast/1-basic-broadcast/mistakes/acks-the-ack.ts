import { formatOccurrences, formatTime, getWrittenValues, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue, type EventOf } from '#trace'

export const acksTheAck: Mistake = {
  slug: 'acks-the-ack',
  title: 'Acks are acknowledged',
  cause: 'The node replies to each ack with another ack, so two nodes exchange acks forever.',
  fix: 'Never send a message in response to an ack. Reply by returning from the handler, and remove any "broadcast_ok" handler.',
  /** Looks for a ping-pong of same-type messages that carry no value. */
  evidence(run) {
    const values = [...getWrittenValues(run, workload)]
    const exchanges = new Map<string, { count: number; last: EventOf<'send'> }>()
    for (const { event } of run.index.serverMessages) {
      const trigger = run.trace.events[event.cause ?? -1]
      if (trigger?.kind !== 'deliver' || trigger.src !== event.dest) continue
      const triggerBody = run.index.sent[trigger.message]?.event.body
      if (triggerBody?.type !== event.body.type || values.some((value) => containsValue(event.body, value)))
        continue
      const key = `${[event.src, event.dest].sort()} ${event.body.type}`
      exchanges.set(key, { count: (exchanges.get(key)?.count ?? 0) + 1, last: event })
    }
    const [longest] = [...exchanges.values()].sort((a, b) => b.count - a.count)
    if (longest === undefined || longest.count < 3) return undefined
    const { src, dest, body, at } = longest.last
    return `By ${formatTime(at)}, ${src} and ${dest} had exchanged "${body.type}" ${formatOccurrences(longest.count)}, each in response to the previous one.`
  },
}
