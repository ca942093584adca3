import { type Mistake, observed, sumVector } from '#checks'
import { formatVersions, type VersionedWrite } from '../checks/writes.ts'
import { findConflicts, findFailingTransition } from './failure.ts'

export const comparesBySum: Mistake = {
  slug: 'compares-by-sum',
  title: 'Vectors compared by their sums',
  cause:
    "The node wrongly treats the vector with the higher sum as newer. For example, {c1:3} and {c2:1} are concurrent, because neither client saw the other's writes.",
  fix: 'Compare entry by entry, treating a missing entry as 0. A vector dominates another if every entry is at least as high. If neither dominates, keep both.',
  /** The highest sum wins every conflict, whether it belongs to the stored version or the incoming one. */
  *evidence(run, finding) {
    const failing = findFailingTransition(run, finding)
    if (failing === undefined || failing.expected.length < 2) return
    const conflicts = findConflicts(run)
    if (
      !conflicts.every(
        ({ after, expected }) => after.length > 0 && after.every((write) => hasHighestSum(write, expected)),
      )
    )
      return
    const losers = conflicts.flatMap(({ before, expected }) =>
      expected
        .filter((write) => !hasHighestSum(write, expected))
        .map((write) => (before.includes(write) ? 'stored' : 'incoming')),
    )
    const { trigger, node, after, expected } = failing
    const lost = expected.filter((write) => !after.includes(write))
    if (new Set(losers).size === 2)
      yield observed(
        [trigger, ...lost.map(({ operation }) => operation)],
        `${node} kept ${formatVersions(after)} but not the concurrent ${formatVersions(lost)}. In all ${conflicts.length} conflicts, only vectors with the highest sum survived.`,
      )
  },
}

function hasHighestSum({ vc }: VersionedWrite, rivals: VersionedWrite[]): boolean {
  return rivals.every((rival) => sumVector(rival.vc) <= sumVector(vc))
}
