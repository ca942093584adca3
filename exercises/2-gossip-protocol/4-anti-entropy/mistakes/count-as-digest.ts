import { cite, type Mistake } from '#checks'
import { citeConflict, findDigestConflicts, findDigestSamples } from '../checks/digests.ts'

/** Fewer collisions could be a coincidence. */
const minConflicts = 3

export const countAsDigest: Mistake = {
  slug: 'count-as-digest',
  title: 'The digest is only a count',
  reasons: ['digest-collision'],
  cause:
    'The digest depends only on the number of values. Two nodes with different sets of the same size look identical and never sync.',
  fix: 'Hash the values themselves: JSON.stringify each one, sort the strings, and hash the JSON of the sorted array, so that [1, 2] and [12] differ.',
  *evidence(run) {
    const samples = findDigestSamples(run)
    const conflicts = findDigestConflicts(samples)
    if (conflicts.length < minConflicts) return
    const bySize = new Map<number, string>()
    for (const { values, digest } of samples) {
      const json = JSON.stringify(digest)
      if ((bySize.get(values.length) ?? json) !== json) return
      bySize.set(values.length, json)
    }
    if (new Set(bySize.values()).size < bySize.size) return
    for (const { text, events } of conflicts.map(citeConflict))
      yield cite(events, `${text} Digests matched exactly when the sets had the same size.`)
  },
}
