import { findGossipRounds, formatNumber, formatTime, type Mistake } from '#checks'
import { sentTwice } from '../checks/round-peers.ts'

export const withReplacement: Mistake = {
  slug: 'with-replacement',
  title: 'The same peer is drawn twice in a round',
  cause:
    'Each peer of a round is drawn from all neighbours anew, so the same one may come up again, and the round reaches fewer nodes than it has messages.',
  fix: 'Draw without replacement: shuffle a copy of the list and take its first three, or take each drawn peer out of the copy.',
  needsExactTiming: true,
  /** Rounds in which one and the same message went twice to one and the same node. */
  evidence(run) {
    const rounds = findGossipRounds(run)
    const double = rounds.filter((round) => sentTwice(round) !== undefined)
    const [first] = double
    if (first === undefined) return undefined
    const dests = first.sends.map(({ event }) => event.dest)
    return `In ${formatNumber(double.length)} of ${formatNumber(rounds.length)} rounds a node was drawn more than once; at ${formatTime(first.at)} ${first.node} drew ${dests.join(', ')}.`
  },
}
