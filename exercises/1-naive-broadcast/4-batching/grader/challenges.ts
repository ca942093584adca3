import { attack, type Challenge, leavesGap } from '#challenges'
import { lineTopology } from '#scenarios'

const { send, wait, crash } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'lost-buffer',
    title: 'A value dies in a buffer',
    goal: 'Make a live node miss a value for good, although its origin stays up and every message that carries it arrives.',
    note: 'Every node was configured with a batch delay of 2 s.',
    cluster: lineTopology(4),
    // A delay this long leaves time to see where a value is waiting.
    setup: [{ type: 'configure', max_batch: 10, max_delay_ms: 2000 }],
    requests: [broadcast],
    faults: { crash: 1 },
    evaluate: leavesGap(({ value, write, holders }, run) => {
      if (!holders.includes(write.node)) return `its origin, ${write.node}, must stay up`
      const dropped = run.forwards({ carrying: value, droppedBy: 'crashed' })[0]?.event
      return dropped && `${dropped.src}'s message didn't arrive, because ${dropped.dest} was down`
    }),
    hint: 'Each node holds a value for up to 2 s before it forwards it. Where is the value during that time?',
    lesson:
      "A buffer is only in memory, so a crash loses whatever hasn't been flushed. " +
      'With a write-ahead log, the node could still send it after a restart.',
    attacks: (nodes) =>
      nodes
        .slice(1)
        .flatMap((relay) => [1000, 3000, 2000].map((ms) => [send('n1', broadcast), wait(ms), crash(relay)])),
  },
]
