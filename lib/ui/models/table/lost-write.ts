import { formatExactTime } from '../../../common/format.ts'
import { formatClockSkew } from '../cluster/active-faults.ts'
import { findRemoval, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { formatStored, listHolders, type PropagatedValue } from '../cluster/propagation.ts'
import { getVersion, orderWrites } from '../cluster/write-order.ts'

/** A key's newest write, if the cluster accepted it and no node holds it anymore. `writes` are oldest first. */
export function findLostWrite(
  network: NetworkView,
  writes: PropagatedValue[],
  at: number,
): PropagatedValue | undefined {
  const newest = writes.findLast((write) => getOriginTime(write) <= at)
  if (newest?.written === undefined || listHolders(newest, at).length > 0) return undefined
  // A merged entry brings its own timestamp, and a tie has no newer write, so either may rightly lose.
  const isTie = writes.some((other) => orderWrites(network, newest, other) === 'loses-tie')
  if (isTie || getVersion(network, newest)?.isMerge) return undefined
  if (newest.presence.size > 0) return newest
  const { client, at: writtenAt } = newest.written
  const reply = network.index.operations.findLast(
    (operation) => operation.client === client && operation.invokedAt === writtenAt,
  )?.reply
  return reply && reply.at <= at && reply.body.type !== 'error' ? newest : undefined
}

/** `survivor` is the write that nodes hold instead. */
export function describeLostWrite(
  network: NetworkView,
  lost: PropagatedValue,
  survivor: PropagatedValue | undefined,
  at: number,
  formatTime = formatExactTime,
): string {
  const describe = (write: PropagatedValue) => {
    const { node = '', at: writtenAt = getOriginTime(write) } = write.written ?? {}
    const skew = formatClockSkew(network, node, writtenAt)
    const details = [node, formatTime(writtenAt), skew && `clock ${skew}`]
    return `${formatStored(write)} (${details.filter(Boolean).join(', ')})`
  }
  const [lastRemoval] = [...lost.presence.keys()]
    .flatMap((node) => findRemoval(network, lost, node, at) ?? [])
    .sort((a, b) => b.at - a.at)
  if (lastRemoval?.isCrash) return `${describe(lost)} was lost in a crash`
  return survivor
    ? `${describe(lost)} lost to the older write ${describe(survivor)}`
    : `no node holds ${describe(lost)}`
}
