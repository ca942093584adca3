import {
  cite,
  describeStoreChange,
  type Evidence,
  type Finding,
  fail,
  formatKeyValue,
  formatTime,
  formatValue,
  getStoreHistory,
  holds,
  memoizePerRun,
  type Run,
  step,
  type Violation,
} from '#checks'
import { createClockReader } from '#trace'
import { compareEntries, explainOrder, formatEntry } from './entry-order.ts'
import {
  describeEntryDeviation,
  describeUpdate,
  findNextInputId,
  findStoredUpdates,
  findTimestampMismatches,
  getUpdates,
  storedUpdateAt,
  type Update,
} from './updates.ts'

/** A write that fails to beat an entry that its node had already seen. */
type LosingWrite = {
  write: Update
  winner: Update
  /** The winner is an earlier write on the same node. */
  isWinnerLocal: boolean
  /** The winner was still stored when the write arrived. */
  isWinnerStored: boolean
}

/** Clocks are read in whole milliseconds, and a timestamp may add a small increment. */
export const clockPrecisionSeconds = 0.002

export const getLosingWrites = memoizePerRun((run) =>
  getUpdates(run).flatMap((write): LosingWrite[] => {
    if (write.isMerge) return []
    const { node, key, received, acknowledged } = write
    // Concurrent requests have no defined order, so only completed ones count.
    const completed = getUpdates(run).filter(
      (update) => update.node === node && update.key === key && update.acknowledged.id < received.id,
    )
    const stored = findStoredUpdates(run, node, key)
      .filter(({ update, event }) => update !== write && event.id < acknowledged.id)
      .map(({ update }) => update)
    const [winner] = [...completed, ...stored].sort((a, b) => compareEntries(b.entry, a.entry))
    if (winner === undefined || compareEntries(write.entry, winner.entry) > 0) return []
    const isWinnerLocal = !winner.isMerge && completed.includes(winner)
    const isWinnerStored = winner === storedUpdateAt(run, node, key, received.id)
    return [{ write, winner, isWinnerLocal, isWinnerStored }]
  }),
)

/** A write must beat every entry that its node has seen for the key, and be visible there once acknowledged. */
export function checkWritesWin(run: Run): Finding {
  const [losing] = getLosingWrites(run)
  if (losing !== undefined) return failLosingWrite(run, losing)
  for (const update of getUpdates(run)) {
    const { node, key, entry, acknowledged } = update
    if (!getStoreHistory(run).observedKeys.includes(key)) continue
    const stored = storedUpdateAt(run, node, key, findNextInputId(run, node, acknowledged))
    if (stored !== undefined && compareEntries(stored.entry, entry) >= 0) continue
    const before = storedUpdateAt(run, node, key, update.received.id)?.entry
    const entries = { before, after: stored?.entry, expected: entry }
    const deviation = describeEntryDeviation(run, run.trace.events[update.received.id], key, entries)
    return fail({
      reason: 'write-not-visible',
      message: `After acknowledging ${formatKeyValue(update)}, ${node} should have that entry or one that beats it. It had ${formatEntry(stored?.entry)}.`,
      at: acknowledged.at,
      value: update.entryId,
      expected: entry,
      actual: stored?.entry,
      steps: [stored && describeUpdate(stored), describeUpdate(update), ...deviation],
    })
  }
  return holds
}

function failLosingWrite(run: Run, { write, winner }: LosingWrite): Finding {
  const { node, acknowledged } = write
  const [span] = getStoreHistory(run).spansOfEntry(node, winner)
  const clockJumps = run.trace.events.flatMap((event) =>
    event.kind === 'clock' && event.node === node && event.id < acknowledged.id ? [step.fault(event)] : [],
  )
  return fail({
    reason: 'write-loses',
    message: `The write ${formatKeyValue(write)} must beat ${formatValue(winner.value)}, which ${node} had already seen, but ${explainOrder(winner.entry, write.entry)}.`,
    at: acknowledged.at,
    value: write.entryId,
    actual: write.entry,
    steps: [
      describeUpdate(winner),
      winner.node !== node && span && describeStoreChange(run, span.startEvent),
      ...clockJumps,
      step.cause(describeUpdate(write)),
    ],
  })
}

/** Yields the run's first losing write, if it loses to the stored entry and satisfies `matches`. */
export function* detectLosingWrite(
  run: Run,
  finding: Violation | undefined,
  matches: (losing: LosingWrite, clockSeconds: number) => boolean,
): Iterable<Evidence> {
  const [losing] = getLosingWrites(run)
  if (!losing?.isWinnerStored || (finding && finding.reason !== 'write-loses')) return
  const { write, winner } = losing
  const clock = createClockReader(run.trace)(write.node, write.received) / 1000
  // The timestamps come from replies, so they prove nothing if the replies contradict each other.
  if (!matches(losing, clock) || findTimestampMismatches(run).length > 0) return
  yield cite(
    [write.operation],
    `At ${formatTime(write.acknowledged.at)}, ${write.node}'s clock read ${clock.toFixed(3)} s and it assigned ts ${write.entry.ts} to ${formatKeyValue(write)}. That doesn't beat its stored entry, ${formatEntry(winner.entry)}.`,
  )
}
