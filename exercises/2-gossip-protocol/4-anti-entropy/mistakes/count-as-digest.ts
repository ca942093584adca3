import type { Mistake } from '#checks'
import { describeConflict, findDigestConflicts, findDigestSamples } from '../checks/digests.ts'

/** Fewer collisions could be a coincidence. */
const minConflicts = 3

export const countAsDigest: Mistake = {
  slug: 'count-as-digest',
  title: 'The digest is only a count',
  cause:
    'The digest depends only on the number of values. Two nodes with different sets of the same size look identical and never sync.',
  fix: 'Hash the values themselves: JSON.stringify each one, sort the strings, and hash the JSON of the sorted array, so that [1, 2] and [12] differ.',
  evidence(run) {
    const samples = findDigestSamples(run)
    const conflicts = findDigestConflicts(samples)
    const [first] = conflicts
    if (first === undefined || conflicts.length < minConflicts) return undefined
    const bySize = new Map<number, string>()
    for (const { values, digest } of samples) {
      const json = JSON.stringify(digest)
      if ((bySize.get(values.length) ?? json) !== json) return undefined
      bySize.set(values.length, json)
    }
    if (new Set(bySize.values()).size < bySize.size) return undefined
    return `${describeConflict(first)} There were ${conflicts.length} collisions, and digests matched exactly when the sets had the same size.`
  },
}
