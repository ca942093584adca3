import { attack, type Challenge, leavesGap, notMet } from '#challenges'
import { type Exchange, failRequest, format, type Run, step } from '#checks'
import { lineTopology } from '#scenarios'
import type { Value } from '#trace'

const { send, wait, partition, heal } = attack
const broadcast = { type: 'broadcast' }
const read = { type: 'read' }

/** Far longer than a value needs to cross this cluster. */
const minAgeMs = 3000

export const challenges: Challenge[] = [
  {
    slug: 'split-brain',
    title: 'Split brain',
    goal: 'Get two reads that each have a value that the other lacks, at least 3 s after both values were written.',
    cluster: lineTopology(4),
    requests: [broadcast, read],
    faults: { partition: 1 },
    evaluate: readsDiverge,
    hint: 'Your program repairs everything after a heal. What can a client see before that?',
    lesson:
      'The program stays available, so each side of a partition builds its own history (the CAP theorem). ' +
      'To prevent that, a side without a majority quorum must reject requests.',
    attacks: () => [
      [
        partition('n1', 'n2'),
        send('n1', broadcast),
        send('n4', broadcast),
        wait(4000),
        send('n1', read),
        send('n4', read),
      ],
    ],
  },
  {
    slug: 'fire-and-forget',
    title: 'A lost value is never resent',
    program: 'mistakes/fire-and-forget.ts',
    goal: 'Make a node end up with a later value, but without an earlier one from the same node.',
    cluster: lineTopology(3),
    requests: [broadcast],
    faults: { partition: 1 },
    evaluate: leavesGap(({ write, missing }, run) => {
      const later = run.exchanges('broadcast').filter(({ node, at }) => node === write.node && at > write.at)
      const isOvertaken = later.some(({ request }) =>
        missing.some((node) => run.replicas.learned(request.message as Value).has(node)),
      )
      return !isOvertaken && `no later value from ${write.node} got there`
    }),
    hint: 'Count how many times the program sends each value. Does a later message make up for an earlier one?',
    lesson:
      "A later value did arrive. The program sends each value once, so a working link doesn't mean that a node has caught up.",
    attacks: () => [
      [partition('n3'), send('n1', broadcast), wait(1000), heal(), wait(1000), send('n1', broadcast)],
    ],
    fixes: [
      {
        advice: 'Resend each value every 500 ms until the neighbor acks it, however long that takes.',
        program: 'repairs/fire-and-forget.ts',
      },
      {
        advice: "Or run anti-entropy: also send each neighbor all of the node's values every 500 ms.",
        program: 'repairs/fire-and-forget.anti-entropy.ts',
      },
    ],
  },
]

function* readsDiverge(run: Run) {
  const reads = run.exchanges('read')
  const returns = ({ reply }: Exchange, { request }: Exchange) =>
    Array.isArray(reply.messages) && reply.messages.includes(request.message as Value)
  const findOnlyIn = (a: Exchange, b: Exchange) =>
    run.exchanges('broadcast').find((write) => returns(a, write) && !returns(b, write))
  for (const [index, second] of reads.entries())
    for (const first of reads.slice(0, index)) {
      const a = findOnlyIn(first, second)
      const b = findOnlyIn(second, first)
      if (!a || !b) continue
      const ageMs = first.at - Math.max(a.at, b.at)
      const firstValues = format.value(first.reply.messages)
      const secondValues = format.value(second.reply.messages)
      const message = `${first.node} returned ${firstValues}, and ${second.node} returned ${secondValues}`
      if (ageMs < minAgeMs)
        yield notMet(`${message}, but both reads must come at least 3 s after both writes.`)
      else
        yield failRequest(second.operation, {
          reason: 'reads-diverge',
          message: `${message}.`,
          steps: [step.replied(first.operation)],
        })
    }
  yield notMet(
    reads.length < 2
      ? 'The goal needs two read requests.'
      : 'Of any two reads, one had every value of the other.',
  )
}
