import {
  checkSymmetric,
  formatTime,
  formatValue,
  getReportedNeighbors,
  getWritesByValue,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { copiesOf } from '../checks/copies.ts'

export const rootOnlyOrigin: Mistake = {
  slug: 'root-only-origin',
  title: 'Values flow down the tree and never up',
  cause:
    'A node passes values to its children only. What starts at the root reaches everybody; what starts at a leaf stays there.',
  fix: 'Send to every neighbour in the tree, the parent among them, but for the one that the value came from.',
  /** Values cross every edge in one direction only, and one that a client gave a node stayed on that side. */
  evidence(run) {
    if (checkSymmetric(run).kind !== 'holds') return undefined
    const named = getReportedNeighbors(run)
    const crossed = new Map<string, { src: string; dest: string; at: number; text: string }>()
    for (const { value, sent } of copiesOf(run, workload)) {
      const { src, dest, at } = sent.event
      if (crossed.has(`${dest} ${src}`)) return undefined
      if (!crossed.has(`${src} ${dest}`))
        crossed.set(`${src} ${dest}`, { src, dest, at, text: formatValue(value) })
    }
    for (const { src: above, dest: below, at, text } of crossed.values()) {
      if (!named.get(below)?.includes(above)) continue
      for (const [key, [write]] of getWritesByValue(run, workload)) {
        const known = run.index.replicaState.get(key)
        if (write?.node !== below || known === undefined || known.learned.has(above)) continue
        return `${above} sent ${text} to ${below} at ${formatTime(at)}, and ${below} never sent ${above} anything: ${formatValue(known.value)}, which a client gave ${below} at ${formatTime(write.invokedAt)}, never came to ${above}. In the whole run no edge carried values in both directions.`
      }
    }
    return undefined
  },
}
