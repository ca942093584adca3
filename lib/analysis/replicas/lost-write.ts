// Last-writer-wins and crashes can both lose an acknowledged write. That's no fault of the program, but it's worth seeing.

import { abbreviateValue } from '../../common/abbreviate.ts'
import { formatKey } from '../../common/format.ts'
import { dominatesOrEquals, isVersionVector } from '../../simulator/protocol/version-vector.ts'
import { formatClockSkew } from '../propagation/active-faults.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { formatStored, type PropagatedValue } from '../propagation/propagation.ts'
import type { RegisterWrite } from './register-writes.ts'

/**
 * A key's newest write if no node holds it, or else the one before if no other write's vector accounts for it.
 * `current` has the entries that some node holds.
 */
export function findLostWrite(
  writes: RegisterWrite[],
  current: PropagatedValue[],
  at: number,
): RegisterWrite | undefined {
  const isGone = ({ acknowledged, entry }: RegisterWrite) =>
    acknowledged !== undefined && acknowledged.at <= at && !current.includes(entry)
  const newest = writes.at(-1)
  if (newest && isGone(newest)) {
    // A tie has no newer write, so either may rightly lose.
    const isTie = writes.some(
      (other) => other !== newest && other.timestamp && other.timestamp.ts === newest.timestamp?.ts,
    )
    return isTie || newest.isMerge ? undefined : newest
  }
  const previous = writes.at(-2)
  if (previous === undefined || !isGone(previous)) return undefined
  return writes.every((other) => other === previous || isUnaware(other, previous)) ? previous : undefined
}

/** Whether the vectors in the two replies show that `write` doesn't account for `other`. */
function isUnaware(write: RegisterWrite, other: RegisterWrite): boolean {
  const own = write.operation.reply?.body.vc
  const theirs = other.operation.reply?.body.vc
  return isVersionVector(own) && isVersionVector(theirs) && !dominatesOrEquals(own, theirs)
}

export function describeLostWrite(
  lost: RegisterWrite,
  writes: RegisterWrite[],
  current: PropagatedValue[],
  network: NetworkView,
): string {
  const describe = ({ entry, node, received }: RegisterWrite) => {
    const skew = formatClockSkew(network, node, received.at)
    return `${formatShort(entry)} (${node}${skew && `, clock ${skew}`})`
  }
  const loss = `Lost write: ${formatKey(lost.key)} = ${describe(lost)}`
  const winner = writes.findLast((write) => current.includes(write.entry) && hasBeaten(write, lost))
  if (winner === undefined) return loss
  return `${loss} lost to the ${winner.received.id < lost.received.id ? 'older' : 'concurrent'} write ${describe(winner)}`
}

/** Whether `write` has the higher timestamp. If replies have none, whether a node replaced `lost` with it. */
function hasBeaten(write: RegisterWrite, lost: RegisterWrite): boolean {
  if (write.timestamp && lost.timestamp) return write.timestamp.ts > lost.timestamp.ts
  if (!write.isUnique || !lost.isUnique) return false
  return [...lost.entry.presence].some(([node, [span]]) =>
    write.entry.presence.get(node)?.some(({ from }) => from === span?.to),
  )
}

const maxValueLength = 20

export const formatShort = (entry: PropagatedValue) =>
  abbreviateValue(formatStored(entry), maxValueLength, '...')
