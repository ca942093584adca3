import { formatOccurrences, formatTime, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue, type Value } from '#trace'

export const acksTheAck: Mistake = {
  slug: 'acks-the-ack',
  title: 'Acknowledgements are acknowledged',
  cause:
    'A message that only says "got it" makes the receiver say "got it" as well, and so back and forth for ever.',
  fix: 'Let nothing start from an acknowledgement. Reply to requests by returning the answer from the handler, and do not handle "broadcast_ok" at all.',
  /** Two nodes keep answering each other's acknowledgements: messages without a value, each caused by the last. */
  evidence(run) {
    const values = [...getWritesByValue(run, workload).values()].map(
      ([operation]) => operation?.request[workload.field] as Value,
    )
    const rounds = new Map<string, { times: number; last: number }>()
    for (const { event } of run.index.serverMessages) {
      const trigger = run.trace.events[event.cause ?? -1]
      if (trigger?.kind !== 'deliver' || trigger.src !== event.dest) continue
      const triggering = run.index.sent[trigger.message]?.event.body
      if (triggering?.type !== event.body.type || values.some((value) => containsValue(event.body, value)))
        continue
      const pair = `${[event.src, event.dest].sort().join(' and ')} sent each other "${event.body.type}"`
      rounds.set(pair, { times: (rounds.get(pair)?.times ?? 0) + 1, last: event.at })
    }
    const [most] = [...rounds].sort(([, a], [, b]) => b.times - a.times)
    if (most === undefined || most[1].times < 3) return undefined
    const [pair, { times, last }] = most
    return `${pair} ${formatOccurrences(times)}, the last at ${formatTime(last)}, each one only because of the one before.`
  },
}
