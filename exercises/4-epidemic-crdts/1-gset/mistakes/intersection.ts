import { findMerges, formatTime, formatType, formatValue, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'
import { isSame } from '../checks/same-set.ts'

export const intersection: Mistake = {
  slug: 'intersection',
  title: 'A merge keeps only what both sides hold',
  cause:
    'The merge takes the intersection of the two sets. It is commutative, associative and idempotent as well, but what one replica alone knows is thrown away, and the set shrinks.',
  fix: 'Take the union: an element is in the merged set when it is in one of the two, or in both.',
  supersedes: ['new-count-off'],
  /** After a merge a node shows only what it held before and what came as well. */
  evidence(run) {
    for (const { client, node, at, list, before, after } of findMerges(run, workload)) {
      const came = new Set(list.map(valueKey))
      const both = new Set([...before].filter((key) => came.has(key)))
      const isTelling = both.size > 0 && both.size < before.size && both.size < came.size
      if (!isTelling || !isSame(after, both)) continue
      return `At ${formatTime(at)} ${node} held ${formatValue(parseValueKeys(before))}, and ${client} sent it ${formatType(workload.merge?.write)} of ${formatValue(list)}. Then it showed ${formatValue(parseValueKeys(after))}: only what is in both.`
    }
    return undefined
  },
}
