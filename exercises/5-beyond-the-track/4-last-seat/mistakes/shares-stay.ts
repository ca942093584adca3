import { formatList, formatTime, type Mistake } from '#checks'
import { findBuyRequests, findTransfers, seatsLeftAt } from '../checks/seats.ts'

export const sharesStay: Mistake = {
  slug: 'shares-stay',
  title: 'Seats never move to where the buyers are',
  cause:
    'Each node sells its share and then refuses everybody, though others have seats that nobody comes for.',
  fix: 'When your own are sold, ask the other nodes for some of theirs before you refuse a buyer.',
  /** A node refused without having asked anybody, others had some, and none ever moved. */
  evidence(run) {
    if (findTransfers(run).length > 0) return undefined
    for (const { outcome, sent, node, client, repliedAt } of findBuyRequests(run)) {
      const refusal = sent.reply?.event
      if (outcome !== 'refused' || refusal === undefined) continue
      const others = [...seatsLeftAt(run, refusal)].filter(([other, left]) => other !== node && left > 0)
      const hasAsked = run.index.serverMessages.some(
        ({ event }) => event.src === node && event.cause === sent.deliveries[0]?.id,
      )
      if (others.length === 0 || hasAsked) continue
      return `${node} refused ${client} at ${formatTime(repliedAt)} and asked nobody, while there were left: ${formatList(others.map(([other, left]) => `${other} ${left}`))}. In the whole run no seat went from one node to another.`
    }
    return undefined
  },
}
