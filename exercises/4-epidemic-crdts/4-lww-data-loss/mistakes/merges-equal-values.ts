import { dominates, findMaximalVersions, getConflictMode, type Mistake, type VersionedWrite } from '#checks'
import { canonicalJson } from '#trace'
import { type Reading, readingsOf, readingText, writeOf } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const mergesEqualValues: Mistake = {
  slug: 'merges-equal-values',
  title: 'Equal values are taken for one write',
  cause:
    'Versions are told apart by their values. Two clients wrote the same, and one of the writes is gone.',
  fix: 'Tell versions apart by their vectors: equal vectors are the same write, equal values are not.',
  /** Of two writes of equal values, neither covered, a node shows one. What it lacks of its own is always such a twin. */
  evidence(run) {
    if (getConflictMode(run) === 'lww') return undefined
    const readings = readingsOf(run)
    const lacking = readings.flatMap((reading) => missingIn(reading).map((written) => ({ reading, written })))
    const [first] = lacking
    const keepsOthers = readings.some(({ shown = [] }) => shown.length > 1)
    const areTwins = lacking.every(({ reading, written }) =>
      (reading.shown ?? []).some(
        (version) =>
          // A write with a wrong vector is no other write.
          writeOf(version, reading.before) !== undefined &&
          canonicalJson(version.value) === canonicalJson(written.value),
      ),
    )
    if (first === undefined || !keepsOthers || !areTwins) return undefined
    const { reading, written } = first
    return `${readingText(reading)}. ${reading.node} had taken ${versionText(written)} too: the same value, and a write of its own.`
  },
}

/** What a node had acknowledged and neither shows nor has covered. */
function missingIn({ before, node, shown = [], arrival }: Reading): VersionedWrite[] {
  return findMaximalVersions(before.filter(({ operation }) => operation.node === node)).filter(
    ({ operation, vc }) =>
      (operation.reply?.at ?? arrival.at + 1) <= arrival.at &&
      !shown.some((version) => dominates(version.vc, vc)),
  )
}
