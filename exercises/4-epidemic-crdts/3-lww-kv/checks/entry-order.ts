import type { Json } from '#trace'

/** What a last-writer-wins store holds under a key. `ts` is in seconds since the Unix epoch. */
export type Entry = { value: Json; ts: number; node: string }

/** Positive when `a` wins over `b`, 0 when nothing tells which came later: by ts, then by node. */
export function compareEntries(a: Entry, b: Entry): number {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0
}

export function entryText({ value, ts, node }: Entry): string {
  const text = JSON.stringify({ value, ts, node })
  return text.length <= mostLetters ? text : `${text.slice(0, mostLetters - 3)}...`
}

const mostLetters = 120

/** Why one entry wins over another, or at least doesn't lose, as a sentence part. */
export function whyItWins(winner: Entry, loser: Entry): string {
  if (winner.ts !== loser.ts) return `its ts is greater than ${loser.ts}`
  if (winner.node !== loser.node)
    return `the ts are equal, and "${winner.node}" is greater than "${loser.node}"`
  return 'ts and node are the same'
}
