import {
  checkSymmetric,
  formatTime,
  formatValue,
  getReportedNeighbors,
  getWritesByValue,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findCopies } from '../checks/copies.ts'

export const forwardsOnlyDownward: Mistake = {
  slug: 'root-only-origin',
  title: 'Values flow down the tree and never up',
  cause:
    'Nodes forward values only to their children. A value that starts at the root reaches every node, but one that starts at a leaf stays there.',
  fix: 'Forward each value to the parent as well as the children, but skip the sender.',
  evidence(run) {
    if (checkSymmetric(run).kind !== 'holds') return undefined
    const overlay = getReportedNeighbors(run)
    const firstSendByLink = new Map<string, { src: string; dest: string; at: number; valueLabel: string }>()
    for (const { value, sent } of findCopies(run)) {
      const { src, dest, at } = sent.event
      if (firstSendByLink.has(`${dest} ${src}`)) return undefined
      if (!firstSendByLink.has(`${src} ${dest}`))
        firstSendByLink.set(`${src} ${dest}`, { src, dest, at, valueLabel: formatValue(value) })
    }
    for (const { src: parent, dest: child, at, valueLabel } of firstSendByLink.values()) {
      if (!overlay.get(child)?.includes(parent)) continue
      for (const [key, [write]] of getWritesByValue(run, workload)) {
        const replicas = run.index.replicaState.get(key)
        if (write?.node !== child || replicas === undefined || replicas.learned.has(parent)) continue
        return `${parent} sent ${valueLabel} to ${child} at ${formatTime(at)}, but never received ${formatValue(replicas.value)}, which was broadcast to ${child} at ${formatTime(write.invokedAt)}. No edge carried values in both directions.`
      }
    }
    return undefined
  },
}
