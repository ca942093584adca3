import { formatTime, formatValue, getStoreHistory, type Run } from '#checks'
import { canonicalJson } from '#trace'
import { compareEntries, type Entry, formatEntry } from './entry-order.ts'
import { getMergeEntries, getUpdates, type Update } from './updates.ts'

/** A `kv_merge` made a node choose between its current value for a key and a different one. */
export type MergeDecision = {
  update: Update
  current: Entry
  incoming: Entry
  isOnlyEntry: boolean
  isApplied: boolean
}

export function findMergeDecisions(run: Run): MergeDecision[] {
  const history = getStoreHistory(run)
  // The observer doesn't see timestamps, so assume that a stored value has the one it was last submitted with.
  const lastSubmitted = new Map<string, Entry>()
  const decisions: MergeDecision[] = []
  for (const update of getUpdates(run).toSorted((a, b) => a.received.id - b.received.id)) {
    const { node, key, entry, entryId, received, operation } = update
    const before = history.entryAt(node, key, received.id)?.entryId
    const current = lastSubmitted.get(`${node} ${before}`)
    lastSubmitted.set(`${node} ${entryId}`, entry)
    if (!update.isMerge || current === undefined || before === entryId) continue
    const next = run.trace.events.find(
      ({ id, kind }) => id > received.id && (kind === 'deliver' || kind === 'timer'),
    )
    const after = history.entryAt(node, key, next?.id)?.entryId
    if (after !== before && after !== entryId) continue
    const isOnlyEntry = getMergeEntries(operation.request).length === 1
    decisions.push({ update, current, incoming: entry, isOnlyEntry, isApplied: after === entryId })
  }
  return decisions
}

export function isIncomingOlder({ current, incoming }: MergeDecision): boolean {
  return incoming.ts < current.ts
}

export function formatDecision({ update, current, incoming, isApplied }: MergeDecision): string {
  const choice = isApplied
    ? `replaced ${formatEntry(current)} with ${formatEntry(incoming)}`
    : `kept ${formatEntry(current)} and rejected ${formatEntry(incoming)}`
  return `At ${formatTime(update.received.at)}, ${update.node} ${choice} for key ${formatValue(update.key)}.`
}

/**
 * Returns evidence if every timestamp tie was resolved according to `rule`. Only pairs of entries that were merged in
 * both orders count, because a single order can't distinguish the rules.
 */
export function detectTieRule(
  run: Run,
  rule: { acceptsWinner: boolean; acceptsLoser: boolean },
): string | undefined {
  // In a request with several entries, an unrelated bug could have skipped the tied one.
  const ties = findMergeDecisions(run).filter(
    ({ current, incoming, isOnlyEntry }) => isOnlyEntry && current.ts === incoming.ts,
  )
  const pairs = ties.flatMap((winnerLast) => {
    if (compareEntries(winnerLast.incoming, winnerLast.current) <= 0) return []
    const loserLast = ties.findLast((tie) => isReverseOf(tie, winnerLast))
    return loserLast === undefined ? [] : [{ winnerLast, loserLast }]
  })
  const followsRule = pairs.every(
    ({ winnerLast, loserLast }) =>
      winnerLast.isApplied === rule.acceptsWinner && loserLast.isApplied === rule.acceptsLoser,
  )
  const [first] = pairs
  if (first === undefined || !followsRule) return undefined
  return `${formatDecision(first.winnerLast)} ${formatDecision(first.loserLast)}`
}

function isReverseOf(a: MergeDecision, b: MergeDecision): boolean {
  return (
    canonicalJson([a.update.key, a.current, a.incoming]) ===
    canonicalJson([b.update.key, b.incoming, b.current])
  )
}
