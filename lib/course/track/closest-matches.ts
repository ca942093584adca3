import damerauLevenshtein from 'damerau-levenshtein'

/** Returns up to three near matches, best first. A whole word also matches, so `tree` suggests `tree-failure`. */
export function findClosestMatches<Item>(
  query: string,
  items: readonly Item[],
  getNames: (item: Item) => string[],
): Item[] {
  return items
    .map((item) => ({ item, distance: Math.min(...getNames(item).map((name) => distance(query, name))) }))
    .filter(({ distance }) => distance <= Math.max(1, Math.min(0.4 * query.length, 4)))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, 3)
    .map(({ item }) => item)
}

function distance(query: string, name: string): number {
  return name.split(/[\s-]+/).includes(query) ? 1 : editDistance(query, name)
}

export function didYouMean(suggestions: string[], fallback: string): string {
  return suggestions.length === 0 ? fallback : `Did you mean ${formatAlternatives(suggestions)}?`
}

/** "a, b, or c" */
function formatAlternatives(names: string[]): string {
  return new Intl.ListFormat('en', { type: 'disjunction' }).format(names)
}

/** Longer strings match only exactly. The library needs quadratic memory, and a program can send any message type. */
const maxComparedLength = 1000

/** Optimal string alignment distance: counts insertions, deletions, substitutions and adjacent transpositions. */
export function editDistance(a: string, b: string): number {
  if (Math.max(a.length, b.length) > maxComparedLength) return a === b ? 0 : Infinity
  return damerauLevenshtein(a, b).steps
}
