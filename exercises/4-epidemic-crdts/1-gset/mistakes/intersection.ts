import { findMerges, formatTime, formatValue, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'
import { areSetsEqual } from '../checks/same-set.ts'

export const mergeTakesIntersection: Mistake = {
  slug: 'intersection',
  title: 'Merge takes the intersection',
  cause:
    'Intersection is commutative, associative and idempotent too, but it discards elements that only one replica has.',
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
