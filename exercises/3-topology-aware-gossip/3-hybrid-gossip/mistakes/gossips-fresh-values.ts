import { findFirstArrivals, formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'

export const gossipsFreshValues: Mistake = {
  slug: 'gossips-fresh-values',
  title: 'Gossip races the tree',
  cause:
    'A round tells all that a node knows, the values that came a moment ago among them. Some nodes get them from a round before the tree has come that far.',
  fix: 'Remember when a value came, and tell by gossip only what is older than the tree needs: half a second, say.',
  /** With nothing failing, gossip was first to bring many values, which its sender had only just come to know itself. */
  evidence(run) {
    const { faults, loss } = run.trace.plan
    if (faults.length > 0 || loss !== undefined) return undefined
    const all = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const fresh = all.flatMap((arrival) => {
      if (arrival.via === 'tree') return []
      const sent = run.index.sent[arrival.delivery.message]?.event
      const known = run.index.replicaState.get(arrival.key)?.learned.get(arrival.from ?? '')
      const age = (sent?.at ?? 0) - (known?.at ?? 0)
      return known === undefined || age >= freshMs ? [] : [{ arrival, age }]
    })
    const [first] = fresh
    // With hardly anything on the tree the values have nothing to race.
    if (first === undefined || all.filter(({ via }) => via === 'tree').length * 2 < all.length)
      return undefined
    const { arrival, age } = first
    return `${arrival.from} had known ${formatValue(arrival.value)} for ${formatTime(age)} when it sent it to ${arrival.node}, in ${formatType(arrival.type)} that arrived at ${formatTime(arrival.delivery.at)}, before the tree brought it. Of ${pluralize(all.length, 'arrival')} in this run ${fresh.length} were so.`
  },
}

/** A tree takes less to bring a value everywhere; what is gossiped sooner races it. */
const freshMs = 200
