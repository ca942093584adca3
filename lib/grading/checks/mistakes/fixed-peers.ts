import { groupBy, sum } from '../../../common/collections.ts'
import { format } from '../../../common/format.ts'
import { cite } from '../evidence.ts'
import { findGossipRounds, getSelectedPeers } from '../rounds/rounds.ts'
import type { Run } from '../run.ts'
import type { Mistake } from './mistake.ts'

const significanceLevel = 1e-6

export const fixedPeers: Mistake = {
  slug: 'fixed-peers',
  title: 'Some peers are never selected',
  cause:
    'The node takes the first few peers in its list, samples them only once, or samples from just part of the list. A node that no peer selects never receives gossip.',
  fix: 'Pick new random peers every time you gossip. Use Math.floor(node.random() * list.length) as the index. Multiplying by length - 1 excludes the last peer.',
  exampleTask: '1.3',
  *evidence(run) {
    for (const { node, rounds, sizes, neighbors, skipped } of findSelections(run)) {
      // A union bound, over all nodes and all subsets of their neighbors, on uniform picks staying within the subset.
      const selectedShare = 1 - skipped.length / neighbors.length
      const probability = run.nodes.length * 2 ** neighbors.length * selectedShare ** sum(sizes)
      if (skipped.length === 0 || probability > significanceLevel) continue
      const text = `${node} gossiped ${format.times(rounds.length)}, and never selected ${format.list(skipped)}.`
      for (const { sends } of rounds) yield cite(sends, text)
    }
  },
  /** A node that varies its peers can skip one for a good reason. The extra peer is a stand-in for an excluded sender. */
  isRefutedBy: (run) =>
    findSelections(run).some(
      ({ sizes, neighbors, skipped }) =>
        skipped.length === 0 && sizes.every((size) => size + 1 < neighbors.length),
    ),
}

/** Ignores runs with crashes, in which a node may keep retrying dead peers, or sample again when it restarts. */
function findSelections(run: Run) {
  if (run.events('crash').length > 0) return []
  return [...groupBy(findGossipRounds(run), ({ node }) => node)].map(([node, rounds]) => {
    const selections = rounds.map(getSelectedPeers)
    const selected = new Set(selections.flat())
    const neighbors = run.plan.topology?.[node] ?? []
    const skipped = neighbors.filter((neighbor) => !selected.has(neighbor))
    return { node, rounds, sizes: selections.map(({ length }) => length), neighbors, skipped }
  })
}
