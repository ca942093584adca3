import {
  Forest,
  findNodesMissingValue,
  formatList,
  formatValue,
  getWrittenValues,
  type Mistake,
  pluralize,
  treeMessageType,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'

export const gossipsAlongTree: Mistake = {
  slug: 'gossips-along-tree',
  title: 'Gossip uses only tree edges',
  cause:
    'The node gossips only with its tree neighbors. When one of them crashes, neither the tree nor gossip can reach the nodes behind it.',
  fix: 'Pick gossip targets from node.peers, which lists all other nodes.',
  evidence(run) {
    const forest = new Forest()
    const forwards = run.index.serverMessages.filter(isForward)
    const gossip = forwards.filter(({ event }) => event.body.type !== treeMessageType)
    const [first] = gossip
    if (first === undefined || run.trace.plan.nodes.length < 4) return undefined
    if (forwards.some(({ event }) => forest.add(event.src, event.dest) !== undefined)) return undefined
    for (const value of getWrittenValues(run, workload)) {
      const missing = findNodesMissingValue(run, valueKey(value))
      if (missing.length === 0) continue
      const targets = [
        ...new Set(
          gossip.filter(({ event }) => event.src === first.event.src).map(({ event }) => event.dest),
        ),
      ]
      return `All ${pluralize(gossip.length, 'gossip message')} followed tree edges. For example, ${first.event.src} gossiped only to ${formatList(targets)}. ${formatList(missing)} never received ${formatValue(value)}.`
    }
    return undefined
  },
}
