import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { containsValue, valueKey } from '#trace'

export const excessiveHopDelay: Mistake = {
  slug: 'too-lazy',
  title: 'Too much delay per hop',
  reasons: ['latency-too-high'],
  cause:
    'The value waits for a gossip timer or a batch at each hop. That wait adds to 100 ms of network latency per hop.',
  fix: 'Shorten the wait or use fewer hops. For example, when a client broadcasts a value, send it to all peers immediately. Count those messages in your stats. Keep the periodic gossip to recover from message loss.',
  /** A node on the slowest value's path held it for a long time before it first sent it to any node. */
  *evidence({ index }, finding) {
    for (const { value, link } of finding?.steps ?? []) {
      if (value === undefined || link === undefined) continue
      const learn = index.replicaState.get(valueKey(value))?.learned.get(link.from)
      const sent = index.serverMessages.find(
        ({ event }) => event.src === link.from && containsValue(event.body, value),
      )
      const waitMs = learn && sent ? sent.event.at - learn.at : 0
      if (waitMs >= minWaitMs)
        yield cite(
          [learn, sent],
          `${link.from} held ${formatValue(value)} for ${formatTime(waitMs)} before forwarding it.`,
        )
    }
  },
}

/** Shorter waits matter less than the network latency. */
const minWaitMs = 100
