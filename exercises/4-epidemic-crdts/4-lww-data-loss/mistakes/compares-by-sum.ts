import { dominates, type Mistake, sumVector } from '#checks'
import { findReadsAfterWrites } from '../checks/reads.ts'
import { formatVersion, formatWrite, isLost, isLwwMode } from '../checks/writes.ts'

export const comparesBySum: Mistake = {
  slug: 'compares-by-sum',
  title: 'Vectors compared by their sums',
  cause:
    "The node wrongly treats the vector with the higher sum as newer. For example, {c1:3} and {c2:1} are concurrent, because neither client saw the other's writes.",
  fix: 'Compare entry by entry, treating a missing entry as 0. A vector dominates another if every entry is at least as high. If neither dominates, keep both.',
  supersedes: ['overwrites-siblings', 'drops-concurrent-on-exchange'],
  /** Every lost write lost to a higher sum, while some concurrent write with an equal or higher sum survived. */
  evidence(run) {
    if (isLwwMode(run)) return undefined
    const pairs = findReadsAfterWrites(run)
    const hasSurvivor = pairs.some(
      ({ write, versions, previousWrites }) =>
        !isLost(write, versions) &&
        previousWrites.some(({ vc }) => !dominates(write.vc, vc) && sumVector(vc) <= sumVector(write.vc)),
    )
    const losses = pairs
      .filter(({ write, versions }) => isLost(write, versions))
      .map(({ write, versions }) => ({
        write,
        winner: versions.find(({ vc }) => sumVector(vc) > sumVector(write.vc)),
      }))
    const [first] = losses
    if (first?.winner === undefined || !hasSurvivor || losses.some(({ winner }) => winner === undefined))
      return undefined
    const { write, winner } = first
    return `${formatWrite(write)} The next read returned ${formatVersion(winner)} instead, which has a higher sum (${sumVector(winner.vc)} > ${sumVector(write.vc)}) but doesn't dominate it.`
  },
}
