import { formatValue } from '#checks'
import type { Json } from '#trace'

/** A last-writer-wins register. `ts` is in seconds since the Unix epoch. */
export type Entry = { value: Json; ts: number; node: string }

/** Orders entries by timestamp, then by node ID. Positive if `a` wins. */
export function compareEntries(a: Entry, b: Entry): number {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0
}

export function formatEntry(entry: Entry | undefined): string {
  return entry === undefined ? 'no value' : `${formatValue(entry.value)} (ts ${entry.ts}, node ${entry.node})`
}

/** A clause that names the field that decides between two entries. */
export function explainOrder(winner: Entry, loser: Entry): string {
  if (winner.ts !== loser.ts) return `ts ${winner.ts} > ${loser.ts}`
  if (winner.node !== loser.node) return `the timestamps tie and "${winner.node}" > "${loser.node}"`
  return 'both have the same timestamp and node ID'
}
