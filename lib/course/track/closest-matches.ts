import { editDistance } from './edit-distance.ts'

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
