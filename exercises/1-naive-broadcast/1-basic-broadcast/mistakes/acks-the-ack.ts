import { cite, formatOccurrences, formatTime, getWrittenValues, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue } from '#trace'

export const acksTheAck: Mistake = {
  slug: 'acks-the-ack',
  title: 'Acks are acknowledged',
  cause: 'The node replies to each ack with another ack, so two nodes exchange acks forever.',
  fix: 'Never send a message in response to an ack. Send each ack as a reply to the request, and ignore any "broadcast_ok" that you receive.',
  /** Looks for a ping-pong of same-type messages that carry no value. */
  *evidence(run) {
    const values = [...getWrittenValues(run, workload)]
    const counts = new Map<string, number>()
    for (const { event } of run.index.serverMessages) {
      const trigger = run.trace.events[event.cause ?? -1]
      if (trigger?.kind !== 'deliver' || trigger.src !== event.dest) continue
      const triggerBody = run.index.sent[trigger.message]?.event.body
      if (triggerBody?.type !== event.body.type || values.some((value) => containsValue(event.body, value)))
        continue
      const key = `${[event.src, event.dest].sort()} ${event.body.type}`
      const count = (counts.get(key) ?? 0) + 1
      counts.set(key, count)
      if (count >= 3)
        yield cite(
          [event],
          `By ${formatTime(event.at)}, ${event.src} and ${event.dest} had exchanged "${event.body.type}" ${formatOccurrences(count)}, each in response to the previous one and without a value.`,
        )
    }
  },
}
