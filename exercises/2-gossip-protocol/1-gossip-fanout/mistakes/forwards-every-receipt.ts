import { formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { type EventOf, isClient } from '#trace'
import { gossipOf, type Wave, wavesOf } from '../checks/waves.ts'

export const forwardsEveryReceipt: Mistake = {
  slug: 'forwards-every-receipt',
  title: 'Every receipt starts a wave',
  cause:
    'The node forwards a value each time it comes, known or not. Every message then makes as many more as the fanout says, and their number grows without end.',
  fix: 'Forward only when the value is new: if the node knows it already, count a duplicate and stop there.',
  supersedes: ['echoes-to-source'],
  /**
   * A value was forwarded whenever gossip brought it once more. That it left later, or again for another reason (an answer
   * came, or a timer rang, or a client said it), is another mistake.
   */
  evidence(run) {
    const repeats = repeatsOf(run)
    const again = repeats.flatMap(({ wave, came }) => {
      const sent = wave.sends.find(({ event }) => event.cause === came.id)
      return sent === undefined ? [] : [{ wave, at: sent.event.at }]
    })
    const [first] = again
    if (first === undefined || repeats.length - again.length > unfinished) return undefined
    const { node, value, heard, sends } = first.wave
    return `${node} heard ${formatValue(value)} at ${formatTime(heard.at)} and forwarded it, and at ${formatTime(first.at)}, when it came once more, forwarded it again: ${pluralize(sends.length, 'forward')} of this value in this run.`
  },
}

/** Of all times that gossip brought a known value, it may have been forwarded so many fewer: a run may end in one. */
const unfinished = 1

/** Each time that gossip brought a value to a node that had heard it, and that had somebody else to tell. */
function repeatsOf(run: Run): { wave: Wave; came: EventOf<'deliver'> }[] {
  const { trace, index } = run
  if (trace.plan.nodes.length <= 2) return []
  const waves = new Map(
    wavesOf(run).waves.map((wave) => [`${wave.node} ${JSON.stringify(wave.value)}`, wave]),
  )
  return trace.events.flatMap((came) => {
    if (came.kind !== 'deliver' || isClient(came.src)) return []
    const sent = index.sent[came.message]
    const value = sent === undefined || sent.isReply ? undefined : gossipOf(sent)
    const wave = waves.get(`${came.dest} ${JSON.stringify(value)}`)
    const isRepeat = value !== undefined && wave !== undefined && wave.heard.id !== came.id
    return isRepeat ? [{ wave, came }] : []
  })
}
