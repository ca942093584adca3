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
import { findCopies } from '../checks/copies.ts'

export const cyclicOverlay: Mistake = {
  slug: 'cyclic-overlay',
  title: 'The overlay has a cycle',
  cause:
    'The overlay has more than the n − 1 edges of a tree, as in a ring or a tree with shortcuts. Some node then receives a value over two paths.',
  fix: "Give each non-root node one parent, chosen from earlier in the node list. The resulting n − 1 edges can't form a cycle.",
  evidence(run) {
    if (checkSymmetric(run).kind !== 'holds') return undefined
    const cycle = findCycle(getReportedNeighbors(run))
    if (cycle === undefined) return undefined
    const copies = findCopies(run)
    for (const [key, [write]] of getWritesByValue(run, workload)) {
      const lastSendTo = new Map<string, { src: string; at: number }>()
      for (const { key: copyKey, value, sent } of copies) {
        const { src, dest, at } = sent.event
        if (copyKey !== key) continue
        const previous = lastSendTo.get(dest)
        if (previous !== undefined && previous.src !== src)
          return `The reported edges form the cycle ${[...cycle, cycle[0]].join('–')}. After ${formatValue(value)} was broadcast to ${write?.node}, both ${previous.src} (at ${formatTime(previous.at)}) and ${src} (at ${formatTime(at)}) sent it to ${dest}.`
        lastSendTo.set(dest, { src, at })
      }
    }
    return undefined
  },
}

function findCycle(overlay: Map<string, string[]>): string[] | undefined {
  const forest = new Forest()
  for (const [node, neighbors] of overlay) {
    for (const other of neighbors) {
      const cycle = other === node ? undefined : forest.add(node, other)
      if (cycle !== undefined) return cycle
    }
  }
  return undefined
}
