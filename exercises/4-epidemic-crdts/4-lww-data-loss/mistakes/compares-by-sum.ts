import { dominates, formatTime, getConflictMode, type Mistake, sumVector, type VersionedValue } from '#checks'
import { versionText } from '../checks/version-words.ts'
import { type Birth, birthsIn } from '../checks/writes-read-back.ts'

export const comparesBySum: Mistake = {
  slug: 'compares-by-sum',
  title: 'Vectors are compared by their sums',
  cause:
    'The version whose entries add up to more is taken for the newer one. But {c1:3} does not cover {c2:1}: who wrote it had never seen that one.',
  fix: 'One vector covers another if for each entry of the other its own is as large or larger, a missing one being 0. If neither covers the other, keep both.',
  supersedes: ['overwrites-siblings', 'drops-concurrent-on-exchange'],
  /**
   * Writes that their own node did not show when it was read next, each beside a version whose entries add up to more but
   * which does not cover it; and another write was kept that covers as little, and adds up to as much or more.
   */
  evidence(run) {
    if (getConflictMode(run) === 'lww') return undefined
    const births = birthsIn(run)
    const dropped = births.filter(({ written, shown }) => !shown.some(({ vc }) => dominates(vc, written.vc)))
    const kept = births.some(
      (birth) =>
        !dropped.includes(birth) &&
        birth.before.some(
          ({ vc }) => !dominates(birth.written.vc, vc) && sumVector(vc) <= sumVector(birth.written.vc),
        ),
    )
    const [first] = dropped
    const larger = first && largerIn(first)
    if (first === undefined || larger === undefined || !kept) return undefined
    if (!dropped.every((birth) => largerIn(birth) !== undefined)) return undefined
    const { written, reading } = first
    const { node, client } = written.operation
    return `At ${formatTime(written.arrival.at)} ${node} took ${client}'s ${versionText(written)}. Read at ${formatTime(reading.arrival.at)}, it showed ${versionText(larger)} and not that: its entries add up to ${sumVector(larger.vc)} and not to ${sumVector(written.vc)}, but it does not cover it.`
  },
}

function largerIn({ written, shown }: Birth): VersionedValue | undefined {
  return shown.find(({ vc }) => sumVector(vc) > sumVector(written.vc))
}
