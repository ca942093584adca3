import {
  describeStoreChange,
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
} from '#checks'
import { createClockReader, type TraceEvent } from '#trace'
import { compareEntries, explainOrder, formatEntry } from './entry-order.ts'
import {
  describeUpdate,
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
    // The observer records changes after the reply is sent, so look just before the node's next input.
    const next = run.trace.events.find((event) => event.id > acknowledged.id && isInputTo(node, event))
    const stored = storedUpdateAt(run, node, key, next?.id)
    if (stored !== undefined && compareEntries(stored.entry, entry) >= 0) continue
    return fail({
      reason: 'write-not-visible',
      message: `After acknowledging ${formatKeyValue(update)}, ${node} should have that entry or one that beats it. It had ${formatEntry(stored?.entry)}.`,
      at: acknowledged.at,
      value: update.entryId,
      expected: entry,
      actual: stored?.entry,
      steps: [stored && describeUpdate(stored), step.cause(describeUpdate(update))],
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

function isInputTo(node: string, event: TraceEvent): boolean {
  if (event.kind === 'deliver') return event.dest === node
  return (event.kind === 'timer' || event.kind === 'crash') && event.node === node
}

/** Returns evidence of a write that loses to the stored entry and satisfies `matches`. */
export function detectLosingWrite(
  run: Run,
  matches: (losing: LosingWrite, clockSeconds: number) => boolean,
): string | undefined {
  const readClock = createClockReader(run.trace)
  const clockAt = ({ node, received }: Update) => readClock(node, received) / 1000
  const candidates = getLosingWrites(run).filter(
    (losing) => losing.isWinnerStored && matches(losing, clockAt(losing.write)),
  )
  const example =
    candidates.find(({ write, winner }) => compareEntries(write.entry, winner.entry) < 0) ?? candidates[0]
  // The timestamps come from replies, so they prove nothing if the replies contradict each other.
  if (example === undefined || findTimestampMismatches(run).length > 0) return undefined
  const { write, winner } = example
  return `At ${formatTime(write.acknowledged.at)}, ${write.node}'s clock read ${clockAt(write).toFixed(3)} s and it assigned ts ${write.entry.ts} to ${formatKeyValue(write)}. That doesn't beat its stored entry, ${formatEntry(winner.entry)}.`
}
