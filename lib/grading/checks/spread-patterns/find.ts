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

/** Those that explain most come first. */
const patterns = [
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

/** How a value stopped, where the trace shows a rule in it. */
export function findStallPattern(end: StalledLink): StallPattern | undefined {
  const stop = findStall(end)
  if (stop === undefined) return undefined
  const { run, from, since } = stop
  // What it does afterwards says nothing of values that the crash took.
  const hasCrashed = run.trace.events.some(
    (event) => event.kind === 'crash' && event.node === from && event.id > since.id,
  )
  for (const pattern of hasCrashed ? [matchSkippedPeer] : patterns) {
    const found = pattern(stop)
    if (found !== undefined) return found
  }
  return undefined
}
