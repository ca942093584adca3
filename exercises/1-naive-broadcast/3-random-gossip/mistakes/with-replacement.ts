import { cite, findGossipRounds, formatNumber, formatTime, type Mistake } from '#checks'
import { findDuplicateSend } from '../checks/round-peers.ts'

export const samplesWithReplacement: Mistake = {
  slug: 'with-replacement',
  title: 'Peers are sampled with replacement',
  cause:
    'Each peer is sampled from the full neighbor list, so a round can select the same peer twice and reach fewer nodes.',
  fix: 'Sample without replacement: shuffle a copy of the list and take the first three, or remove each selected peer from the copy.',
  needsExactTiming: true,
  *evidence(run) {
    const rounds = findGossipRounds(run)
    const withDuplicates = rounds.filter((round) => findDuplicateSend(round) !== undefined)
    // More than three messages suggest two simultaneous rounds instead.
    if (withDuplicates.some(({ sends }) => sends.length > 3)) return
    for (const { at, node, sends } of withDuplicates)
      yield cite(
        [...sends],
        `${formatNumber(withDuplicates.length)} of ${formatNumber(rounds.length)} rounds had a duplicate peer. At ${formatTime(at)}, ${node} selected ${sends.map(({ event }) => event.dest).join(', ')}.`,
      )
  },
}
