import { cite, formatValue, getWritesByValue, type Mistake, type Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { valueKey } from '#trace'
import { findCopies } from '../checks/copies.ts'

export const forwardsOnlyDownward: Mistake = {
  slug: 'root-only-origin',
  title: 'Values cross each edge in only one direction',
  cause:
    'Nodes forward values only to their children, or only to their parent. A value can start at any node, so it must travel both up and down the tree.',
  fix: 'Forward each value to the parent as well as the children, but skip the sender.',
  *evidence(run, finding) {
    if (finding?.reason !== 'missing-copy' || finding.value === undefined || usesBothDirections(run)) return
    const key = valueKey(finding.value)
    const [write] = getWritesByValue(run, workload).get(key) ?? []
    for (const { value, sent } of findCopies(run)) {
      const { src, dest } = sent.event
      if (write?.node !== dest || run.index.replicaState.get(key)?.learned.has(src) !== false) continue
      yield cite(
        [sent, write.sent],
        `${src} sent ${formatValue(value)} to ${dest}, but ${dest} never sent ${formatValue(finding.value)} to ${src}. No edge carried values in both directions.`,
      )
    }
  },
  isRefutedBy: usesBothDirections,
}

function usesBothDirections(run: Run): boolean {
  const sends = findCopies(run).map(({ sent }) => sent.event)
  const links = new Set(sends.map(({ src, dest }) => `${src} ${dest}`))
  return sends.some(({ src, dest }) => links.has(`${dest} ${src}`))
}
