import { maxBy as maxOfArrayBy, windowed } from 'es-toolkit/array'
import { mean } from 'es-toolkit/math'

export { mean, meanBy, sum } from 'es-toolkit/math'

/** `Map.groupBy`, typed to say that a group is never empty. */
export const groupBy = <Item, Key>(items: Iterable<Item>, getKey: (item: Item) => Key) =>
  Map.groupBy(items, (item) => getKey(item)) as Map<Key, [Item, ...Item[]]>

/** `[a, b, c]` gives `[[a, b], [b, c]]`. */
export function pairwise<Item>(items: readonly Item[]): [Item, Item][] {
  return windowed(items, 2) as [Item, Item][]
}

/** The first item with the highest score. */
export function maxBy<Item>(items: Iterable<Item>, getScore: (item: Item) => number): Item | undefined {
  return maxOfArrayBy([...items], (item) => getScore(item))
}

/**
 * The sample at `fraction` (0 to 1) of the sorted samples, or undefined if there are none. As in Jepsen, it doesn't
 * interpolate, so the median of an even count is the higher of the middle two.
 */
export function quantile(samples: readonly number[], fraction: number): number | undefined {
  return samples.toSorted((a, b) => a - b)[
    Math.min(samples.length - 1, Math.floor(fraction * samples.length))
  ]
}

/** The mean of one sample per run. Null if any sample is, because a mean of the others would hide the worst runs. */
export function averageSamples(samples: readonly (number | null)[]): number | null {
  return samples.every((sample) => sample !== null) ? mean(samples) : null
}

/** The length of the prefix of `items` that satisfies `isInPrefix`, by binary search. */
export function countPrefix<Item>(items: readonly Item[], isInPrefix: (item: Item) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isInPrefix(items[middle] as Item)) low = middle + 1
    else high = middle
  }
  return low
}

/** Created on first use, because loading its data would delay every command. */
let collator: Intl.Collator | undefined

/** Orders n2 before n10. The locale is fixed, so that every machine gives the same order. */
export function compareNaturally(a: string, b: string): number {
  collator ??= new Intl.Collator('en', { numeric: true })
  return collator.compare(a, b)
}

/** At most `max` evenly spaced items, including the first and the last. */
export function downsample<T>(items: T[], max: number): T[] {
  if (items.length <= max) return items
  return Array.from(
    { length: max },
    (_, index) => items[Math.round((index * (items.length - 1)) / (max - 1))] as T,
  )
}
