import { cite, findGossipRounds, formatList, getSelectedPeers, type Mistake } from '#checks'
import { binomialCoefficient, significanceLevel } from '#statistics'

export const fixedNeighbors: Mistake = {
  slug: 'fixed-neighbours',
  title: 'The same peers in every round',
  cause:
    'The node never gossips to some of its neighbors, so they can miss values. It either reuses the same peers in every round or samples from just part of the list.',
  fix: 'Pick new random peers each time the timer fires. Use Math.floor(node.random() * list.length) as the index. Multiplying by length - 1 excludes the last neighbor.',
  /** The repeated peers must be live: a correct program that skips up-to-date peers may keep retrying crashed ones. */
  *evidence(run) {
    const { topology = {}, nodes } = run.trace.plan
    const rounds = findGossipRounds(run)
    const { liveNodes } = run.index
    for (const node of nodes) {
      const nodeRounds = rounds.filter((round) => round.node === node)
      const selections = nodeRounds.map(getSelectedPeers)
      const [first] = selections
      const neighbors = topology[node] ?? []
      if (first === undefined || first.length < 2 || first.length >= neighbors.length) continue
      if (!first.every((peer) => liveNodes.has(peer))) continue
      const isAlwaysSame = selections.every(
        (peers) => peers.length === first.length && peers.every((peer) => first.includes(peer)),
      )
      // Selecting k of d neighbors at random repeats the first round with probability 1 / C(d, k).
      const probability = binomialCoefficient(neighbors.length, first.length) ** (1 - selections.length)
      if (!isAlwaysSame || nodes.length * probability > significanceLevel) continue
      const skipped = neighbors.filter((peer) => !first.includes(peer) && liveNodes.has(peer))
      if (skipped.length === 0) continue
      for (const { sends } of nodeRounds)
        yield cite(
          [...sends],
          `${node} sent all ${selections.length} rounds to ${formatList(first)}, and never selected ${formatList(skipped)}.`,
        )
    }
  },
}
