import { findMerges, formatTime, formatValue, type MergeRequest, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'

export const newCountOff: Mistake = {
  slug: 'new-count-off',
  title: 'new_count is another number',
  cause:
    'new_count is how many elements the replica did not hold before the merge. Neither the length of the list nor the size of the set tells it: elements may be known already, and one may stand in the list twice.',
  fix: 'Look at the size of your set before and after the merge: new_count is the difference.',
  /** The nodes took in all that came, and every `new_count` follows one and the same wrong rule. */
  evidence(run) {
    const merges = findMerges(run, workload)
    const wrong = merges.filter(({ reportedNewCount, newCount }) => reportedNewCount !== newCount)
    const [first] = wrong
    if (first === undefined || wrong.length < leastWrong) return undefined
    const isWhole = merges.every(({ list, before, after }) =>
      [...before, ...list.map(valueKey)].every((key) => after.has(key)),
    )
    const rule = rules.find(({ counts }) =>
      merges.every((merged) => counts(merged) === merged.reportedNewCount),
    )
    if (!isWhole || rule === undefined) return undefined
    const { node, at, list, before, reportedNewCount, newCount } = first
    return `At ${formatTime(at)} ${node} held ${formatValue(parseValueKeys(before))} and merged ${formatValue(list)}: ${newCount} ${newCount === 1 ? 'is' : 'are'} new, and its answer said new_count ${formatValue(reportedNewCount)}. In every answer it counted ${rule.said}.`
  },
}

/** What else a node may have counted, and how that is said. */
const rules: { counts(merged: MergeRequest): number; said: string }[] = [
  { counts: ({ list }) => list.length, said: 'the length of the list' },
  { counts: ({ list }) => new Set(list).size, said: 'how many different elements the list has' },
  { counts: ({ after }) => after.size, said: 'all that it held afterwards' },
  { counts: ({ before }) => before.size, said: 'all that it had held before' },
  {
    counts: ({ list, before }) => list.filter((value) => !before.has(valueKey(value))).length,
    said: 'an element that stands in the list twice, twice',
  },
  {
    counts: ({ list, newCount }) => new Set(list).size - newCount,
    said: 'the elements that it held already',
  },
  { counts: () => 0, said: 'nothing, as one does who looks after the merge' },
  { counts: ({ newCount }) => newCount - 1, said: 'one too few' },
  { counts: ({ newCount }) => newCount + 1, said: 'one too many' },
]

/** Merges whose counts are wrong before a rule is seen in them. */
const leastWrong = 2
