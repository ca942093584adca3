// Last-writer-wins and crashes can both lose an acknowledged write. That's no fault of the program, but it's worth seeing.

import { abbreviateValue } from '../../common/abbreviate.ts'
import { formatKey } from '../../common/format.ts'
import { dominatesOrEquals, isVersionVector } from '../../simulator/protocol/version-vector.ts'
import { formatClockSkew } from '../propagation/active-faults.ts'
import { findRemoval, formatStored, type PropagatedValue } from '../propagation/propagation.ts'
import type { Moment } from './model.ts'
import type { RegisterWrite } from './register-writes.ts'

/** A loss is old news after this many writes to its key. */
const maxRecentWrites = 5

/**
 * A key's newest write if no node holds it, or else a recent one that's gone although no other writer knew of it.
 * `current` has the entries that some node holds.
 */
export function findLostWrite(
  writes: RegisterWrite[],
  current: PropagatedValue[],
  { at, isOverdue }: { at: number; isOverdue: boolean },
): RegisterWrite | undefined {
  const isGone = ({ acknowledged, entry }: RegisterWrite) =>
    acknowledged !== undefined &&
    acknowledged.at <= at &&
    !current.includes(entry) &&
    // A node may have sent the entry before it crashed, so a copy may still be in flight.
    (isOverdue || !isLostToCrashes(entry, at))
  const newest = writes.at(-1)
  if (newest && isGone(newest)) {
    // A tie has no newer write, so either may rightly lose.
    const isTie = writes.some(
      (other) => other !== newest && other.timestamp && other.timestamp.ts === newest.timestamp?.ts,
    )
    return isTie || newest.isMerge ? undefined : newest
  }
  return writes
    .slice(-maxRecentWrites)
    .findLast((write) => isGone(write) && writes.every((other) => other === write || isUnaware(other, write)))
}

/** Whether nodes lost the entry only by crashing, and none replaced it. */
function isLostToCrashes(entry: PropagatedValue, at: number): boolean {
  const removals = [...entry.presence.keys()].map((node) => findRemoval(entry, node, at)?.kind)
  return removals.includes('crash') && !removals.includes('forget')
}

/** Whether the context of `write` leaves out `other`. A client knows of its own earlier writes. */
function isUnaware(
  { operation: { client, request }, received }: RegisterWrite,
  other: RegisterWrite,
): boolean {
  const vc = other.operation.reply?.body.vc
  if (!isVersionVector(request.context) || !isVersionVector(vc)) return false
  if (client === other.operation.client) return received.id < other.received.id
  return !dominatesOrEquals({ ...request.context, [client]: Infinity }, vc)
}

export function describeLostWrite(
  lost: RegisterWrite,
  writes: RegisterWrite[],
  current: PropagatedValue[],
  { network, at }: Moment,
): string {
  const describe = ({ entry, node, received }: RegisterWrite) => {
    const skew = formatClockSkew(network, node, received.at)
    return `${formatShort(entry)} (${node}${skew && `, clock ${skew}`})`
  }
  const loss = `Lost write: ${formatKey(lost.key)} = ${describe(lost)}`
  const winner = writes.findLast((write) => write !== lost && hasBeaten(write, lost, writes, current))
  if (winner === undefined || isLostToCrashes(lost.entry, at)) return loss
  // A request can wait at a paused node, so writes may be handled in another order than they were sent.
  const isOlder =
    winner.received.id < lost.received.id && winner.operation.invokedAt <= lost.operation.invokedAt
  return `${loss} lost to the ${isOlder ? 'older' : 'concurrent'} write ${describe(winner)}`
}

/** Whether `write` remains, with the higher timestamp. If replies have none, whether a node replaced `lost` with it alone. */
function hasBeaten(
  write: RegisterWrite,
  lost: RegisterWrite,
  writes: RegisterWrite[],
  current: PropagatedValue[],
): boolean {
  // Writes of one value share an entry, so we can't tell which node's write it is.
  if (writes.some(({ entry, node }) => entry === write.entry && node !== write.node)) return false
  if (write.timestamp && lost.timestamp)
    return current.includes(write.entry) && write.timestamp.ts > lost.timestamp.ts
  if (!lost.isUnique) return false
  return [...lost.entry.presence].some(([node, [span]]) => {
    const arrivals = writes.filter(({ entry }) =>
      entry.presence.get(node)?.some(({ from }) => from === span?.to),
    )
    return arrivals.length === 1 && arrivals[0] === write
  })
}

const maxValueLength = 20

export const formatShort = (entry: PropagatedValue) =>
  abbreviateValue(formatStored(entry), maxValueLength, '...')
