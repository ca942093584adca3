import { attack, type Challenge, notMet } from '#challenges'
import { type Exchange, failRequest, format, type Run } from '#checks'

const { send, wait, restart } = attack
const broadcast = { type: 'broadcast' }
const read = { type: 'read' }

export const challenges: Challenge[] = [
  {
    slug: 'read-goes-back',
    title: 'A read goes back in time',
    goal: "Make a value appear in one node's reads, then vanish, and then appear again.",
    note: 'A node restarts with empty memory.',
    cluster: 4,
    requests: [broadcast, read],
    faults: { restart: 1, partition: 1 },
    evaluate: readsGoBack,
    hint:
      'A node comes back from a crash empty, and gossip needs a moment to refill it. ' +
      'While the clock is paused, an action takes only 1 ms.',
    lesson:
      'A restarted node serves reads before it has caught up, which breaks the guarantee of monotonic reads. ' +
      'Keep the state on disk, or finish a sync with a peer before serving.',
    attacks: () => [
      [
        send('n1', broadcast),
        wait(2000),
        send('n2', read),
        wait(1000),
        restart('n2'),
        send('n2', read),
        wait(3000),
        send('n2', read),
      ],
    ],
  },
]

function* readsGoBack(run: Run) {
  const reads = run.exchanges('read')
  for (const value of run.replicas.stored) {
    const hasValue = ({ reply }: Exchange) => Array.isArray(reply.messages) && reply.messages.includes(value)
    for (const gap of reads.filter((other) => !hasValue(other))) {
      const others = reads.filter((other) => other.node === gap.node && hasValue(other))
      const before = others.findLast(({ at }) => at < gap.at)
      const after = others.find(({ at }) => at > gap.at)
      if (before === undefined) continue
      const delay = format.time(gap.at - before.at)
      const summary = `${gap.node} returned value ${format.value(value)}, and left it out of a read ${delay} later`
      if (after === undefined) {
        yield notMet(`${summary}, but no later read at ${gap.node} has it again.`)
      } else {
        const recoveryTime = format.time(after.at - gap.at)
        yield failRequest(gap.operation, {
          reason: 'read-went-back',
          message: `${summary}. After another ${recoveryTime}, it was back.`,
        })
      }
    }
  }
  yield notMet('No read request lacked a value that an earlier read at the same node had.')
}
