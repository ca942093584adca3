import { cite, Forest, formatList, getLearnEvents, type Mistake, type Run, runEndTime } from '#checks'
import { isForward } from '#trace'
import { findGossip, hasTreeMessages } from '../checks/message-kinds.ts'

export const gossipsAlongTree: Mistake = {
  slug: 'gossips-along-tree',
  title: 'Gossip uses only tree edges',
  cause:
    'The node gossips only with its tree neighbors. When one of them crashes, neither the tree nor gossip can reach the nodes behind it.',
  fix: 'Pick gossip targets from node.peers, which lists all other nodes.',
  *evidence(run, finding) {
    const { nodes } = run.trace.plan
    const down = nodes.filter((node) => !run.index.liveNodes.has(node))
    if (finding?.value === undefined || down.length === 0 || !hasTreeMessages(run) || hasCycle(run)) return
    for (const [node, learn] of getLearnEvents(run, finding.value)) {
      const gossip = findGossip(run).filter(({ event }) => event.src === node)
      // Gossip that stopped, or had only a few rounds, says nothing about how the node picks its targets.
      if (gossip.length < 20 || (gossip.at(-1)?.event.at ?? 0) < runEndTime(run) - 2000) continue
      const targets = [...new Set(gossip.map(({ event }) => event.dest))]
      if (targets.length === nodes.length - 1) continue
      yield cite(
        [learn],
        `${node} had the value, but its ${gossip.length} gossip messages went only to ${formatList(targets)}. All traffic stayed on one tree, even after ${formatList(down)} crashed.`,
      )
    }
  },
  isRefutedBy: hasCycle,
}

function hasCycle({ index }: Run): boolean {
  const forest = new Forest()
  return index.serverMessages
    .filter(isForward)
    .some(({ event }) => forest.add(event.src, event.dest) !== undefined)
}
