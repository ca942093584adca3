import {
  checkSymmetric,
  Forest,
  formatTime,
  formatValue,
  getReportedNeighbors,
  getWritesByValue,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { copiesOf } from '../checks/copies.ts'

export const cyclicOverlay: Mistake = {
  slug: 'cyclic-overlay',
  title: 'The overlay has a cycle',
  cause:
    'Nodes have more edges among them than a tree has, n − 1: a ring, say, or a tree with short cuts. A value then comes to some node from two sides.',
  fix: 'Give every node but one exactly one parent, which stands before it in the list. That is n − 1 edges, and they cannot close a cycle.',
  /** Nodes agree about their edges, the edges close a cycle, and so a value came to a node from two sides. */
  evidence(run) {
    if (checkSymmetric(run).kind !== 'holds') return undefined
    const way = cycleIn(getReportedNeighbors(run))
    if (way === undefined) return undefined
    const copies = copiesOf(run, workload)
    for (const [key, [write]] of getWritesByValue(run, workload)) {
      const tellers = new Map<string, { src: string; at: number }>()
      for (const { key: its, value, sent } of copies) {
        const { src, dest, at } = sent.event
        if (its !== key) continue
        const before = tellers.get(dest)
        if (before !== undefined && before.src !== src)
          return `The nodes name the edges of a cycle: ${[...way, way[0]].join('–')}. ${formatValue(value)}, broadcast at ${write?.node}, was sent to ${dest} by ${before.src} at ${formatTime(before.at)} and by ${src} at ${formatTime(at)}.`
        tellers.set(dest, { src, at })
      }
    }
    return undefined
  },
}

function cycleIn(named: Map<string, string[]>): string[] | undefined {
  const forest = new Forest()
  for (const [node, neighbours] of named) {
    for (const other of neighbours) {
      const way = other === node ? undefined : forest.add(node, other)
      if (way !== undefined) return way
    }
  }
  return undefined
}
