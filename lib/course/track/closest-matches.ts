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

/** Optimal string alignment distance: counts insertions, deletions, substitutions and adjacent transpositions. */
export function editDistance(a: string, b: string): number {
  let twoRowsBack: number[] = []
  let previous = Array.from({ length: b.length + 1 }, (_, column) => column)
  for (let row = 1; row <= a.length; row++) {
    const current = [row]
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1]
      const swapped = a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1]
      current.push(
        Math.min(
          Number(previous[column]) + 1,
          Number(current[column - 1]) + 1,
          Number(previous[column - 1]) + (same ? 0 : 1),
          swapped ? Number(twoRowsBack[column - 2]) + 1 : Number.POSITIVE_INFINITY,
        ),
      )
    }
    twoRowsBack = previous
    previous = current
  }
  return Number(previous[b.length])
}
