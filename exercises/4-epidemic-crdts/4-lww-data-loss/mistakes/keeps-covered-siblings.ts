import { dominates, type Mistake } from '#checks'
import { readingsOf, readingText } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const keepsCoveredSiblings: Mistake = {
  slug: 'keeps-covered-siblings',
  title: 'Versions stay that another one covers',
  cause:
    'When a version comes, from a client or from another node, those that it covers are not removed, or it is kept though one that is there covers it.',
  fix: 'After every write and every exchange keep the maximal versions: those that no other one covers.',
  /** A read shows a version beside one that covers it. */
  evidence(run) {
    for (const reading of readingsOf(run)) {
      for (const old of reading.shown ?? []) {
        const newer = reading.shown?.find(({ vc }) => dominates(vc, old.vc) && !dominates(old.vc, vc))
        if (newer !== undefined)
          return `${readingText(reading)}. ${versionText(newer)} covers ${versionText(old)}, and both are there.`
      }
    }
    return undefined
  },
}
