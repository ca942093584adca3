import { findFirstArrivals, formatTime, formatValue, type Mistake, pluralize } from '#checks'

export const gossipRacesTree: Mistake = {
  slug: 'gossips-fresh-values',
  title: 'Gossip races the tree',
  cause:
    'The node gossips new values too soon, so some peers get them by gossip before the tree delivers them.',
  fix: 'Record when each value arrived. Wait about 500 ms before gossiping it, so that the tree has time to deliver it first.',
  evidence(run) {
    const { faults, loss } = run.trace.plan
    if (faults.length > 0 || loss !== undefined) return undefined
    const arrivals = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const fresh = arrivals.flatMap((arrival) => {
      if (arrival.via === 'tree') return []
      const sent = run.index.sent[arrival.delivery.message]?.event
      const learn = run.index.replicaState.get(arrival.key)?.learned.get(arrival.from ?? '')
      const age = (sent?.at ?? 0) - (learn?.at ?? 0)
      return learn === undefined || age >= freshMs ? [] : [{ arrival, age }]
    })
    const [first] = fresh
    // If the tree delivers less than half of the values, the problem is the tree itself.
    if (first === undefined || arrivals.filter(({ via }) => via === 'tree').length * 2 < arrivals.length)
      return undefined
    const { arrival, age } = first
    return `${arrival.from} gossiped ${formatValue(arrival.value)} only ${formatTime(age)} after storing it. The "${arrival.type}" reached ${arrival.node} at ${formatTime(arrival.delivery.at)}, ahead of the tree. This happened in ${fresh.length} of ${pluralize(arrivals.length, 'first arrival')}.`
  },
}

/** A value younger than this may still be spreading through the tree. */
const freshMs = 200
