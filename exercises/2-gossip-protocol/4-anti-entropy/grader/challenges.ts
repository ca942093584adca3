import { attack, type Challenge, leavesGap, notMet } from '#challenges'
import { fail, format, maxBy, type Run, step, sum } from '#checks'
import { getBodyBytes, type SentMessage } from '#trace'

const { send, wait, restart, partition } = attack
const broadcast = { type: 'broadcast' }
const read = { type: 'read' }
const documents = ['A', 'B', 'C', 'D'].map((name) => ({
  type: 'broadcast',
  message: `${name}: 350 bytes `.padEnd(350, '.'),
}))

const minAgeMs = 3000
const idleMs = 5000
const maxIdleRate = 2000

export const challenges: Challenge[] = [
  {
    slug: 'only-copy',
    title: 'The only copy is lost',
    goal: 'Make a value vanish from the whole cluster, at least 3 s after it was acknowledged.',
    note: 'A node restarts with empty memory.',
    cluster: 4,
    requests: [broadcast],
    faults: { restart: 1, partition: 1 },
    evaluate: leavesGap(({ value, write, holders }, run) => {
      if (holders.length > 0) return 'other nodes have it'
      const ends = run.nodes
        .flatMap((node) => run.replicas.spansOf(node, value))
        .map(({ endEvent }) => endEvent?.at ?? 0)
      const ageMs = Math.max(write.replyEvent.at, ...ends) - write.replyEvent.at
      return ageMs < minAgeMs && `it lasted only ${format.time(ageMs)}`
    }),
    hint: 'Anti-entropy restores a value from any other copy. How could there still be only one copy after 3 s?',
    lesson:
      'It still had only one copy after 3 s, so anti-entropy had nothing to repair from. ' +
      "The ack didn't wait for a second copy. " +
      'A write quorum does, at the price of rejecting writes on a node that is cut off.',
    attacks: () => [[partition('n1'), send('n1', broadcast), wait(4000), restart('n1')]],
  },
  {
    slug: 'always-full-state',
    title: 'Idle nodes waste bandwidth',
    program: 'mistakes/always-full-state.ts',
    goal: 'Make each node send over 2,000 bytes/s on average, while all nodes are in sync.',
    cluster: 3,
    requests: [...documents, read, { type: 'digest' }],
    faults: { partition: 1, restart: 1 },
    evaluate: wastesBandwidth,
    hint: 'No fault is needed. Look at what an exchange contains when the digests match.',
    lesson:
      'Every exchange carries the whole set along with its digest, so idle traffic grows with the data.',
    attacks: () => [documents.map((document) => send('n1', document))],
    fixes: [
      {
        advice: 'Send the digest alone. After a mismatch, exchange the values in both directions.',
        program: 'repairs/always-full-state.ts',
      },
    ],
  },
]

function wastesBandwidth(run: Run) {
  const since = run.endsAt - idleMs
  const idle = run.messages().filter(({ event }) => event.at >= since)
  const isInSync = [...run.replicas.stored].every((value) =>
    [0, run.nodes.length].includes(run.replicas.nodesMissing(value).length),
  )
  if (!isInSync || run.events('learn').some(({ at }) => at >= since))
    return notMet("The nodes weren't in sync yet.")
  const rate = sum(idle.map(({ event }) => getBodyBytes(event.body))) / run.nodes.length / (idleMs / 1000)
  const message = `With nothing left to repair, each node sent ${format.number(Math.round(rate))} bytes/s on average.`
  if (rate <= maxIdleRate) return notMet(message)
  const lastChange = run.events('learn').at(-1)
  const largest = maxBy(idle, ({ event }) => getBodyBytes(event.body)) as SentMessage
  const { src, dest, body } = largest.event
  return fail({
    reason: 'idle-traffic-too-high',
    message,
    steps: [
      lastChange && step.note(lastChange.at, 'No node stored a new value after this.'),
      step.cause(
        step.event(
          largest.event,
          `${src} sent ${format.bytes(getBodyBytes(body))} to ${dest}, which already had every value.`,
        ),
      ),
      largest.reply && step.sent(largest.reply),
    ],
  })
}
