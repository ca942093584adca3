import { matchArrivedDuringRpc } from './arrived-during-rpc.ts'
import { matchDroppedValue } from './dropped-value.ts'
import { matchFailedPull } from './failed-pull.ts'
import { matchHopLimit } from './hop-limit.ts'
import type { StallPattern } from './pattern.ts'
import { matchRoundLimit } from './round-limit.ts'
import { matchSkippedPeer } from './skipped-peer.ts'
import { matchSkippedValue } from './skipped-value.ts'
import { findStall, type StalledLink } from './stall.ts'
import { matchStoppedSending } from './stopped-sending.ts'
import { matchTruncatedBatches } from './truncated-batches.ts'

/** Ordered from most to least informative. */
const matchers = [
  matchDroppedValue,
  matchArrivedDuringRpc,
  matchTruncatedBatches,
  matchRoundLimit,
  matchHopLimit,
  matchStoppedSending,
  matchSkippedPeer,
  matchSkippedValue,
  matchFailedPull,
]

/** Finds the first known pattern that explains why a value didn't cross a link. */
export function findStallPattern(link: StalledLink): StallPattern | undefined {
  const stall = findStall(link)
  if (stall === undefined) return undefined
  const { run, from, startEvent } = stall
  // A crash wipes the value, so its absence from later messages proves nothing.
  const hasCrashed = run.trace.events.some(
    (event) => event.kind === 'crash' && event.node === from && event.id > startEvent.id,
  )
  for (const match of hasCrashed ? [matchSkippedPeer] : matchers) {
    const pattern = match(stall)
    if (pattern !== undefined) return pattern
  }
  return undefined
}
