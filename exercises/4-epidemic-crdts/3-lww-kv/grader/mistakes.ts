import { cite, format, type Mistake, type Run, type Violation } from '#checks'
import { fireAndForget, neverForwards } from '#mistakes'
import { compareEntries, formatKeyValue } from '#stores'
import { createClockReader, isLateReply } from '#trace'
import { findInvisibleUpdates, findReplacements, findWrongEntry, getLosingWrites } from './checks.ts'
import {
  findRestampedUpdate,
  formatEntry,
  getUpdates,
  isStoredAfter,
  type MergeRule,
  runReferenceModel,
  storedUpdateAt,
  type Update,
} from './model.ts'

/** How far a timestamp may be from its clock. Allows for truncated milliseconds and a small increment. */
const clockPrecisionSeconds = 0.002

/** The threshold above which a timestamp increment survives rounding at the current Unix time. */
const minIncrementSeconds = 5e-7

const rulesWithoutTieBreaker: MergeRule[] = [(a, b) => a.ts > b.ts, (a, b) => a.ts >= b.ts]

export const mistakes: Mistake[] = [
  {
    slug: 'lost-epsilon',
    title: 'A write reuses the stored timestamp',
    cause:
      'The node gives a new write the same timestamp as the entry that it should replace. ' +
      'The increment may be missing, or lost to rounding. ' +
      'For example, adding 1e-9 to the current Unix time has no effect.',
    fix: 'Check that the final ts is at least a microsecond (1e-6) above the stored one. An increment can be lost to rounding.',
    /** An equal timestamp that is ahead of the clock must have been derived from the stored one. */
    evidence: (run, finding) =>
      citeLosingWrite(
        run,
        finding,
        (write, winner) => write.entry.ts === winner.entry.ts && !usesClock(run, write),
      ),
    /** A lost increment never gives a lower timestamp, and the write is still stored if it wins the tie. */
    isRefutedBy: (run) =>
      getLosingWrites(run).some(({ write, winner }) => write.entry.ts < winner.entry.ts) ||
      [...findInvisibleUpdates(run)].some(({ actual }) => actual !== undefined) ||
      hasWorkingIncrement(run),
  },
  {
    slug: 'wall-clock-only',
    title: 'A later write gets a lower timestamp',
    cause:
      'The node may use only the wall clock. If that clock jumps back, a later write loses to an earlier one on the same node.',
    fix: "Check that a write gets the stored ts plus a small increment whenever the clock isn't later than that ts.",
    /** An equal timestamp proves nothing, because it could also come from a lost increment. */
    evidence: (run, finding) =>
      citeLosingWrite(
        run,
        finding,
        (write, winner) => isLocal(write, winner) && write.entry.ts < winner.entry.ts,
      ),
    isRefutedBy: (run) => getUpdates(run).some((update) => !update.isMerge && !usesClock(run, update)),
  },
  {
    slug: 'ignores-remote-timestamps',
    title: 'A write gets a lower timestamp than a remote entry',
    cause:
      'The node may track the last timestamp it assigned, but not the ones it received. ' +
      'An entry from a node with a fast clock then beats later local writes.',
    fix: 'Check that each write gets a higher timestamp than the entry it replaces, even if another node wrote that entry.',
    needsExactTiming: true,
    evidence: (run, finding) =>
      citeLosingWrite(
        run,
        finding,
        (write, winner) => !isLocal(write, winner) && write.entry.ts < winner.entry.ts,
      ),
    isRefutedBy: (run) =>
      getLosingWrites(run).some(({ write, winner }) => isLocal(write, winner)) ||
      followsRemoteTimestamps(run),
  },
  {
    slug: 'no-tie-breaker',
    title: 'Arrival order decides ties',
    cause:
      'The tie-breaker for equal timestamps is missing or has no effect. Replicas that receive tied entries in different orders diverge.',
    fix: "Check that the higher node ID wins on equal timestamps, and that each stored entry keeps its writer's ID.",
    reasons: ['wrong-entry', 'not-converged'],
    *evidence(run, finding) {
      if (finding?.reason === 'not-converged') return yield* citeUnbrokenTie(run, finding)
      const tieOrders = listMerges(run).map(
        ({ update: { entry }, before }) => before?.ts === entry.ts && compareEntries(entry, before),
      )
      // It takes a higher and a lower incoming node ID to rule out a reversed tie-breaker.
      if (!tieOrders.includes(1) || !tieOrders.includes(-1)) return
      for (const rule of rulesWithoutTieBreaker) yield* citeWrongMerges(run, rule)
    },
    isRefutedBy: (run) => !rulesWithoutTieBreaker.some((rule) => predictsReads(run, rule)),
  },
  {
    slug: 'last-arrival-wins',
    title: 'Last arrival wins',
    cause:
      'A stale entry from kv_merge or from a peer overwrites a newer one. ' +
      'The comparison with the stored entry may be missing, or have no effect.',
    fix: 'Check that every path that stores an entry (write, kv_merge, gossip and replies) first compares it with the stored one.',
    reasons: ['wrong-entry', 'winner-overwritten'],
    *evidence(run) {
      // Without an older entry in the run, only the tie-breaker may be wrong.
      if (listMerges(run).some(({ update, before }) => before && update.entry.ts < before.ts))
        yield* citeWrongMerges(run, () => true)
      if (hasRestampedReads(run)) return
      // Gossip replaced two entries in both directions, which no consistent order does, even a wrong one.
      const byGossip = findReplacements(run).filter(({ event }) => run.triggerOf(event).kind === 'node')
      // If every older entry that won had a higher node ID, the node may be comparing IDs.
      const ignoresNodeIds = byGossip.some(
        ({ before, after }) => after.entry.ts < before.entry.ts && after.entry.node <= before.entry.node,
      )
      if (!ignoresNodeIds) return
      for (const { before, after, event } of byGossip) {
        const hasReverse = byGossip.some((other) => other.before === after && other.after === before)
        const sender = run.triggerOf(event).from
        const text =
          `After a message from ${sender}, ` +
          `${event.node} replaced ${formatEntry(before.entry)} with the older ${formatEntry(after.entry)}.`
        if (after.entry.ts < before.entry.ts && hasReverse) yield cite([event], text)
      }
    },
  },
  neverForwards,
  fireAndForget,
]

/** Whether the winner is an earlier write on the same node. */
const isLocal = (write: Update, winner: Update) => !winner.isMerge && winner.node === write.node

const readClock = (run: Run, { node, received }: Update) =>
  createClockReader(run.trace)(node, received) / 1000

const usesClock = (run: Run, write: Update) =>
  Math.abs(write.entry.ts - readClock(run, write)) < clockPrecisionSeconds

/** Whether a write that was ahead of its clock got a timestamp that differs measurably from all earlier ones. */
function hasWorkingIncrement(run: Run): boolean {
  return getUpdates(run).some((write, index, updates) => {
    if (write.isMerge || write.entry.ts < readClock(run, write) + clockPrecisionSeconds) return false
    return updates
      .slice(0, index)
      .every(({ entry }) => Math.abs(write.entry.ts - entry.ts) > minIncrementSeconds)
  })
}

/** Whether a write's timestamp jumped past its node's clock and its node's earlier writes, up to another node's timestamp. */
function followsRemoteTimestamps(run: Run): boolean {
  return getUpdates(run).some((write, index, updates) => {
    if (write.isMerge) return false
    const earlier = updates.slice(0, index)
    const own = earlier.filter((other) => isLocal(write, other)).map(({ entry }) => entry.ts)
    const localLimit = Math.max(readClock(run, write), ...own) + clockPrecisionSeconds
    return earlier.some(
      ({ entry: { ts } }) =>
        ts > localLimit && write.entry.ts > Math.max(localLimit, ts - clockPrecisionSeconds),
    )
  })
}

/** Whether replies disagree about an entry's timestamp. Timestamps come from replies, so they then prove nothing. */
const hasRestampedReads = (run: Run) => run.requests('kv_read').some((read) => findRestampedUpdate(run, read))

/** Cites the run's first losing write, if it loses to the stored entry and satisfies `matches`. */
function* citeLosingWrite(
  run: Run,
  finding: Violation | undefined,
  matches: (write: Update, winner: Update) => boolean,
) {
  const [losing] = getLosingWrites(run)
  if (!losing || !matches(losing.write, losing.winner) || hasRestampedReads(run)) return
  const { write, winner } = losing
  if (finding && finding.reason !== 'write-loses') return
  const ackTime = format.time(write.acknowledged.at)
  const clockSeconds = readClock(run, write).toFixed(3)
  const text =
    `At ${ackTime}, ${write.node}'s clock read ${clockSeconds} s ` +
    `and it assigned ts ${write.entry.ts} to ${formatKeyValue(write)}. ` +
    `That doesn't beat its stored entry, ${formatEntry(winner.entry)}.`
  if (winner === storedUpdateAt(run, write.node, write.key, write.received.id))
    yield cite([write.operation], text)
}

const listMerges = (run: Run, rule?: MergeRule) =>
  runReferenceModel(run, rule).flatMap(({ merges }) => merges)

/** Whether `rule` predicts the reads of every key that was only merged. Writes may have a bug of their own. */
function predictsReads(run: Run, rule: MergeRule): boolean {
  const written = new Set(run.requests('write').map(({ request }) => request.key))
  return runReferenceModel(run, rule).every(
    (result) => written.has(result.operation.request.key) || !findWrongEntry(result),
  )
}

/** Cites two writes with the same timestamp, if each node received the other's, and still ended with its own. */
function* citeUnbrokenTie(run: Run, finding: Violation) {
  const writes = getUpdates(run).filter(({ isMerge }) => !isMerge)
  const winner = writes.find(({ entryId }) => entryId === finding.value)
  if (winner === undefined) return
  const keepsOwn = (own: Update, { value }: Update) =>
    storedUpdateAt(run, own.node, own.key) === own &&
    (typeof value === 'string' || typeof value === 'number') &&
    run.messages({ to: own.node, carrying: value }).some((sent) => sent.deliveries[0] && !isLateReply(sent))
  for (const loser of writes) {
    const isTie = loser.node !== winner.node && loser.key === winner.key && loser.entry.ts === winner.entry.ts
    if (!isTie || !keepsOwn(loser, winner) || !keepsOwn(winner, loser)) continue
    const text = `${loser.node} and ${winner.node} exchanged entries with the same timestamp, and each kept its own.`
    yield cite([loser.received, winner.received], text)
  }
}

/** Cites the merges in which the node followed `rule` instead of last-writer-wins, for the key of the first wrong read. */
function* citeWrongMerges(run: Run, rule: MergeRule) {
  const wrongRead = runReferenceModel(run).find(findWrongEntry)?.operation
  if (!predictsReads(run, rule)) return
  for (const { update, before, after } of listMerges(run, rule)) {
    const { key, entry, operation } = update
    const rejected = after === entry ? before : entry
    if (key !== wrongRead?.request.key || !rejected || compareEntries(after, rejected) >= 0) continue
    const choice =
      after === entry
        ? `replaced ${formatEntry(before)} with ${formatEntry(entry)}`
        : `kept ${formatEntry(before)} and rejected ${formatEntry(entry)}`
    const text = `At ${format.time(update.received.at)}, ${operation.node} ${choice} for the key ${format.value(key)}.`
    if (isStoredAfter(run, update, after)) yield cite([operation], text)
  }
}
