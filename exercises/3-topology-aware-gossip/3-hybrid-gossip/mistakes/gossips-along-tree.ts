import {
  Forest,
  formatList,
  formatValue,
  getWrittenValues,
  type Mistake,
  pluralize,
  treeMessageType,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'
import { missingFrom } from '../checks/missing-from.ts'

export const gossipsAlongTree: Mistake = {
  slug: 'gossips-along-tree',
  title: 'Gossip goes along the tree too',
  cause:
    'A round tells a neighbour in the tree. Where a node has crashed, both ways end at the same place: whoever is behind it hears of nothing.',
  fix: 'Let a round draw from node.peers, all other nodes.',
  /** Everything that nodes sent each other went along the edges of one tree, and somebody lacks a value. */
  evidence(run) {
    const forest = new Forest()
    const forwards = run.index.serverMessages.filter(isForward)
    const gossip = forwards.filter(({ event }) => event.body.type !== treeMessageType)
    const [first] = gossip
    if (first === undefined || run.trace.plan.nodes.length < 4) return undefined
    if (forwards.some(({ event }) => forest.add(event.src, event.dest) !== undefined)) return undefined
    for (const value of getWrittenValues(run, workload)) {
      const missing = missingFrom(run, valueKey(value))
      if (missing.length === 0) continue
      const told = [
        ...new Set(
          gossip.filter(({ event }) => event.src === first.event.src).map(({ event }) => event.dest),
        ),
      ]
      return `All ${pluralize(gossip.length, 'message')} of gossip went along the same edges as the tree's: ${first.event.src} told ${formatList(told)} and nobody else. At the end ${formatList(missing)} ${missing.length === 1 ? 'lacks' : 'lack'} ${formatValue(value)}.`
    }
    return undefined
  },
}
