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
