// Replies don't reveal timestamps, so the order of two writes in lww mode is inferred from what their nodes had seen.
import { maxBy, memoizePerRun, type Run } from '#checks'
import { getStoreHistory, hasSeenWrite } from '#stores'
import { createClockReader, type TracePoint } from '#trace'
import { findDelayedReply } from '../../../shared/delayed-replies.ts'
import { findOnlyWrite, getKeyWrites, getWrites, type Write } from './writes.ts'

/** A program may step this far past any timestamp that it has seen. 4.3 has the same tolerance. */
const maxStepMs = 10

/** Less than one tick of a clock, like the counter of a hybrid logical clock. */
const logicalStepMs = 0.5

export function overwrites(run: Run, write: Write, earlier: Write): boolean {
  const [span] = getStoreHistory(run).spansOfEntry(write.node, earlier)
  const isIdentified = span !== undefined && findOnlyWrite(run, earlier.entryId) === earlier
  return hasSeenWrite(write, earlier, isIdentified ? span.startEvent.id : undefined)
}

/**
 * The highest timestamp that a correct program could give each write. To beat a version of the same key, a node may
 * choose any higher timestamp. A hybrid logical clock also stays ahead of other keys, of its peers' clocks, and of the
 * time that a clock showed before it jumped back.
 */
const getMaxTimestamps = memoizePerRun((run) => {
  const readClock = createClockReader(run.trace)
  const readMaxClock = (node: string, point: TracePoint) => Math.floor(readClock(node, point)) + logicalStepMs
  const maxTimestamps = new Map<Write, number>()
  // The same, for a node that reads its own clock when a write arrives.
  const maxAtArrival = new Map<Write, number>()
  const jumps = run.events('clock')
  for (const write of getWrites(run)) {
    const { operation, node, key, received, clock } = write
    // The node may choose the timestamp at any moment until it replies.
    const latest = findDelayedReply(operation) ?? received
    const isOvertaken = getKeyWrites(run, key).some(
      (other) => other.received.id > received.id && other.received.id < latest.id,
    )
    const delivered = run
      .messages({ to: node })
      .filter(({ deliveries }) => deliveries.some(({ id }) => id < latest.id))
    // The node can't know about anything that happened on a peer after this message was sent.
    const lastSend = maxBy(delivered, ({ event }) => event.id)?.event
    const raised = [...maxTimestamps]
      .filter(([earlier]) => earlier.node === node || earlier.received.id < (lastSend?.id ?? -1))
      .map(([earlier, timestamp]) =>
        earlier.key === key && timestamp + maxStepMs > clock ? Infinity : timestamp + maxStepMs,
      )
    const peerClocks = lastSend ? run.nodes.map((peer) => readMaxClock(peer, lastSend)) : []
    const clocksBeforeJumps = jumps
      .filter(({ id }) => id < latest.id)
      .map((jump) => readMaxClock(jump.node, { at: jump.at, id: jump.id - 1 }))
    const maxTimestamp = isOvertaken
      ? Infinity
      : Math.max(clock, ...raised, ...peerClocks, ...clocksBeforeJumps)
    maxAtArrival.set(write, maxTimestamp)
    maxTimestamps.set(write, Math.max(maxTimestamp, Math.floor(readClock(node, latest))))
  }
  return { maxTimestamps, maxAtArrival, readClock }
})

/** Whether `a` has the higher timestamp and node ID in every correct program, judging by the clocks alone. */
export function winsByClock(run: Run, a: Write, b: Write): boolean {
  const { maxTimestamps, maxAtArrival, readClock } = getMaxTimestamps(run)
  const beats = (clock: number, max = Infinity): boolean => (clock === max ? a.node > b.node : clock > max)
  if (beats(a.clock, maxTimestamps.get(b))) return true
  // A program that delays two writes equally reads its clock at the same point for both.
  const reply = findDelayedReply(a.operation)
  const otherReply = findDelayedReply(b.operation)
  if (!reply || !otherReply || Math.abs(reply.at - a.received.at - (otherReply.at - b.received.at)) > 1e-6)
    return false
  return (
    beats(a.clock, maxAtArrival.get(b)) && beats(Math.floor(readClock(a.node, reply)), maxTimestamps.get(b))
  )
}

/** The writes to one key that could win in a correct program. */
export function findPossibleWinners(run: Run, writes: Write[]): Write[] {
  const beats = (a: Write, b: Write) => a !== b && (overwrites(run, a, b) || winsByClock(run, a, b))
  // The newest write usually beats the others, so the search starts there.
  return writes.filter((write) => !writes.findLast((other) => beats(other, write)))
}
