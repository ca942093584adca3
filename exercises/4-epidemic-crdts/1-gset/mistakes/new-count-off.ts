import {
  cite,
  findMerges,
  formatTime,
  formatValue,
  type MergeRequest,
  type Mistake,
  parseValueKeys,
} from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'

export const incorrectNewCount: Mistake = {
  slug: 'new-count-off',
  title: 'Incorrect new_count',
  cause:
    'The node miscounts the elements that a merge added. The size of the incoming array or the merged set is the wrong value for new_count, which must exclude known and repeated elements.',
  fix: "Subtract the set's size before the merge from its size afterward.",
  *evidence(run) {
    const merges = findMerges(run, workload)
    const wrong = merges.filter(({ reportedNewCount, newCount }) => reportedNewCount !== newCount)
    if (wrong.length < minWrongCounts) return
    const isUnion = merges.every(({ values, keysBefore, keysAfter }) =>
      [...keysBefore, ...values.map(valueKey)].every((key) => keysAfter.has(key)),
    )
    const miscount = miscounts.find(({ count }) =>
      merges.every((merge) => count(merge) === merge.reportedNewCount),
    )
    if (!isUnion || miscount === undefined) return
    for (const { operation, node, at, values, keysBefore, reportedNewCount, newCount } of wrong)
      yield cite(
        [operation],
        `At ${formatTime(at)}, ${node} had ${formatValue(parseValueKeys(keysBefore))} and merged ${formatValue(values)}. It reported new_count ${formatValue(reportedNewCount)} instead of ${newCount}. Every reply counted ${miscount.description}.`,
      )
  },
}

const miscounts: { count(merge: MergeRequest): number; description: string }[] = [
  { count: ({ values }) => values.length, description: 'the whole array' },
  { count: ({ values }) => new Set(values).size, description: "the array's distinct elements" },
  { count: ({ keysAfter }) => keysAfter.size, description: 'the whole set after the merge' },
  { count: ({ keysBefore }) => keysBefore.size, description: 'the whole set before the merge' },
  {
    count: ({ values, keysBefore }) => values.filter((value) => !keysBefore.has(valueKey(value))).length,
    description: 'duplicates in the array separately',
  },
  { count: ({ values, newCount }) => new Set(values).size - newCount, description: 'the known elements' },
  { count: () => 0, description: 'zero, as if it compared after merging' },
  { count: ({ newCount }) => newCount - 1, description: 'one too few' },
  { count: ({ newCount }) => newCount + 1, description: 'one too many' },
]

/** A single wrong count could match one of the patterns by coincidence. */
const minWrongCounts = 2
