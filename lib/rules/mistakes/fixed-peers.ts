import { groupBy, sum } from '../../common/collections.ts'
import { format } from '../../common/format.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { cite } from '../checks/evidence.ts'
import { findGossipRounds, type GossipRound, getSelectedPeers } from '../checks/rounds/rounds.ts'
import type { Run } from '../checks/run.ts'
import type { Mistake } from './mistake.ts'

const significanceLevel = 1e-6

export const fixedPeers: Mistake = {
  slug: 'fixed-peers',
  title: 'Some peers are never selected',
  cause:
    'The node may take the first few peers in its list, sample them only once, or sample from just part of the list. ' +
    'Look for a shuffle whose result is unused, or a random index that never reaches the last peer. ' +
    'A node that no peer selects never receives gossip.',
  fix: 'Check that the peers you send to are the result of a new random sample, and that the sample can include every peer.',
  exampleTask: '1.3',
  *evidence(run) {
    for (const { node, rounds, sizes, neighbors, skipped } of findSelections(run)) {
      // A union bound, over all nodes and all subsets of their neighbors, on uniform picks staying within the subset.
      const selectedShare = 1 - skipped.length / neighbors.length
      const probability = run.nodes.length * 2 ** neighbors.length * selectedShare ** sum(sizes)
      if (skipped.length === 0 || probability > significanceLevel) continue
      const pickCount = format.times(sum(sizes))
      const variation = describeVariation(rounds)
      const text = `${node} picked a peer ${pickCount}, and never picked ${format.list(skipped)}.${variation}`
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

/** Tells a choice that isn't random at all from a random choice among too few peers. A node may skip a value's sender. */
function describeVariation(rounds: GossipRound[]): string {
  const bySender = groupBy(rounds, ({ triggeredBy }) =>
    triggeredBy && isClient(triggeredBy) ? '' : triggeredBy,
  )
  const toKey = (round: GossipRound) => getSelectedPeers(round).sort().join()
  const isConstant = (group: GossipRound[]) => new Set(group.map(toKey)).size === 1
  if (isConstant(rounds)) return ' It picked the same peers every time.'
  const dependsOnlyOnSender = rounds.length >= 3 * bySender.size && [...bySender.values()].every(isConstant)
  return dependsOnlyOnSender ? ' For values from the same sender, it picked the same peers every time.' : ''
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
