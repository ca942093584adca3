import { findGossipRounds, formatList, getSelectedPeers, type Mistake, pluralize } from '#checks'

export const fixedNeighbours: Mistake = {
  slug: 'fixed-neighbours',
  title: 'Always the same neighbours are told',
  cause:
    'The peers are chosen once and not drawn again for every round, or they are the first few of the list, or the draw cannot reach the whole list. Whoever is in nobody’s choice hears nothing, however long it waits.',
  fix: 'Draw new peers at random in every round, inside the timer’s function, and from the whole list: Math.floor(node.random() * list.length) reaches its last place, with length - 1 it does not.',
  /**
   * A node made round after round to the same peers, all of them up, and never sent anything to another neighbour. A
   * program that leaves out who is known to be up to date may be left with a few that are down, but not with these.
   */
  evidence(run) {
    const { topology = {}, nodes } = run.trace.plan
    const rounds = findGossipRounds(run)
    const { liveNodes } = run.index
    for (const node of nodes) {
      const drawn = rounds.filter((round) => round.node === node).map(getSelectedPeers)
      const [first] = drawn
      const neighbours = topology[node] ?? []
      if (first === undefined || first.length < 2 || first.length >= neighbours.length) continue
      if (!first.every((peer) => liveNodes.has(peer))) continue
      if (
        !drawn.every((peers) => peers.length === first.length && peers.every((peer) => first.includes(peer)))
      )
        continue
      // Each round after the first meets the same peers by chance once in (d over k) times.
      if (nodes.length * ways(neighbours.length, first.length) ** (1 - drawn.length) > byChance) continue
      const left = neighbours.filter((peer) => !first.includes(peer) && liveNodes.has(peer))
      if (left.length === 0) continue
      const others = left.length === 1 ? 'also a neighbour' : 'also neighbours'
      return `${node} made ${pluralize(drawn.length, 'round')}, every one to ${formatList(first)}; to ${formatList(left)}, ${others}, it never sent anything.`
    }
    return undefined
  },
}

/** So unlikely must it be that dice show what was seen: over all nodes of a run together. */
const byChance = 1e-6

/** How many sets of k there are in n. */
function ways(n: number, k: number): number {
  let product = 1
  for (let i = 1; i <= k; i++) product *= (n - k + i) / i
  return product
}
