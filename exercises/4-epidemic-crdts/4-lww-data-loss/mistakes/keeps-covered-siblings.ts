import type { Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { findNewerVersion, formatVersion } from '../checks/writes.ts'

export const keepsDominatedVersions: Mistake = {
  slug: 'keeps-covered-siblings',
  title: 'Dominated versions are kept',
  cause:
    'The node keeps obsolete versions as siblings. It either keeps a stored version that an incoming one dominates, or accepts an incoming version that is already dominated.',
  fix: 'After every write and merge, keep only the versions that no other version dominates.',
  evidence(run) {
    for (const read of getReads(run)) {
      const { versions = [] } = read
      for (const version of versions) {
        const newer = findNewerVersion(version, versions)
        if (newer !== undefined)
          return `${formatRead(read)} But ${formatVersion(newer)} dominates ${formatVersion(version)}.`
      }
    }
    return undefined
  },
}
