import { findMerges, formatTime, formatValue, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'
import { areSetsEqual } from '../checks/same-set.ts'

export const mergeTakesIntersection: Mistake = {
  slug: 'intersection',
  title: 'Merge takes the intersection',
  cause:
    'The node merges by intersection. Like union, intersection is commutative, associative and idempotent, but it discards elements that either replica lacks.',
  fix: 'Take the union: keep every element that is in either set.',
  supersedes: ['new-count-off'],
  evidence(run) {
    for (const { client, node, at, values, keysBefore, keysAfter } of findMerges(run, workload)) {
      const incoming = new Set(values.map(valueKey))
      const common = new Set([...keysBefore].filter((key) => incoming.has(key)))
      const isPartialOverlap = common.size > 0 && common.size < keysBefore.size && common.size < incoming.size
      if (!isPartialOverlap || !areSetsEqual(keysAfter, common)) continue
      return `At ${formatTime(at)}, ${node} had ${formatValue(parseValueKeys(keysBefore))} and merged ${formatValue(values)} from ${client}. The result was their intersection, ${formatValue(parseValueKeys(keysAfter))}.`
    }
    return undefined
  },
}
