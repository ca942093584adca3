import {
  cite,
  findFirstArrivals,
  findSendsTo,
  formatTime,
  formatValue,
  getLearnEvents,
  type Mistake,
  treeMessageType,
} from '#checks'

export const gossipRacesTree: Mistake = {
  slug: 'gossips-fresh-values',
  title: 'Gossip races the tree',
  cause:
    'The node gossips new values too soon, so some peers get them by gossip before the tree delivers them.',
  fix: 'Record when each value arrived. Wait about 500 ms before gossiping it, so that the tree has time to deliver it first.',
  *evidence(run, finding) {
    if (finding?.reason !== 'low-tree-share' && finding?.reason !== 'slower-than-tree') return
    const arrivals = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const gossip = arrivals.filter(({ via }) => via === 'gossip')
    // If the tree delivers less than half of the values, the problem is the tree itself.
    if (gossip.length * 2 > arrivals.length) return
    for (const { node, value, delivery } of gossip) {
      const sent = run.index.sent[delivery.message]
      const age = (sent?.event.at ?? 0) - (getLearnEvents(run, value).get(delivery.src)?.at ?? 0)
      const treeCopy = findSendsTo(run, value, node).find(({ event }) => event.body.type === treeMessageType)
      if (age >= freshMs || treeCopy === undefined) continue
      yield cite(
        [sent],
        `${delivery.src} gossiped ${formatValue(value)} only ${formatTime(age)} after storing it. It reached ${node} at ${formatTime(delivery.at)}, ahead of ${treeCopy.event.src}'s tree message.`,
      )
    }
  },
}

/** A value younger than this may still be spreading through the tree. */
const freshMs = 200
