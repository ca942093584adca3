import { findMerges, formatTime, formatType, formatValue, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'
import { isSame } from '../checks/same-set.ts'

export const replacesOnMerge: Mistake = {
  slug: 'replaces-on-merge',
  title: 'A merge replaces what was there',
  cause:
    'The elements that come with a merge take the place of the replica’s own. Whoever gossips last wins, and what only the other knew is lost.',
  fix: 'Merge by union: keep all that you hold, and add each element of the list that is missing.',
  supersedes: ['new-count-off'],
  /** After a merge a node shows what came with it and nothing else. */
  evidence(run) {
    for (const { client, node, at, list, before, after } of findMerges(run, workload)) {
      const came = new Set(list.map(valueKey))
      const lost = [...before].filter((key) => !came.has(key))
      if (came.size === 0 || lost.length === 0 || !isSame(after, came)) continue
      return `At ${formatTime(at)} ${node} held ${formatValue(parseValueKeys(before))}, and ${client} sent it ${formatType(workload.merge?.write)} of ${formatValue(list)}. Then it showed ${formatValue(parseValueKeys(after))}: what it had held before was gone.`
    }
    return undefined
  },
}
