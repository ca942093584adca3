import type { IndexedTrace } from '../../../grading/checks/memoize-per-run.ts'
import { orderVersions, type VersionOrder } from '../../../grading/checks/state-comparison.ts'
import { getWriteVersion } from '../../../grading/checks/store/write-order.ts'
import { formatVector } from '../../../grading/checks/version-vector.ts'
import { sanitize } from '../../format/text.ts'
import type { PropagatedValue, Propagation } from './propagation.ts'

export const getVersion = (network: IndexedTrace, { record, value }: PropagatedValue) =>
  getWriteVersion(network, String(record?.key), value)

/** How `a` relates to another write to its key. Undefined if the replies don't reveal that. */
export function orderWrites(network: IndexedTrace, a: PropagatedValue, b: PropagatedValue) {
  const [first, second] = [getVersion(network, a), getVersion(network, b)]
  return first && second && orderVersions(first, second)
}

export const isLoss = (order: VersionOrder | undefined) =>
  order === 'dominated' || order === 'earlier' || order === 'loses-tie'

/** The writes to the same key that beat this one, or may. A node that holds one of them is right to lack this write. */
export function listRivals(
  network: IndexedTrace & { propagation: Propagation },
  write: PropagatedValue,
): PropagatedValue[] {
  return network.propagation.values.filter((other) => {
    if (write.record?.key === undefined || other === write || other.record?.key !== write.record.key)
      return false
    const order = orderWrites(network, write, other)
    return order === undefined || isLoss(order)
  })
}

/** The fields that decide a write's conflicts, such as `{c1:2}` or `ts 1007 n2`. Empty if they're unknown. */
export function formatDecidingFields(network: IndexedTrace, write: PropagatedValue): string {
  const { vc, ts, node } = getVersion(network, write) ?? {}
  return sanitize(vc ? formatVector(vc) : ts === undefined ? '' : `ts ${ts} ${node}`)
}
