import { cite, type Mistake } from '#checks'
import { formatRead } from '../checks/reads.ts'
import { findNewerVersion, formatVersion } from '../checks/writes.ts'
import { findFailingRead } from './failure.ts'

export const keepsDominatedVersions: Mistake = {
  slug: 'keeps-covered-siblings',
  title: 'Dominated versions are kept',
  cause:
    'The node keeps obsolete versions as siblings. It either keeps a stored version that an incoming one dominates, or accepts an incoming version that is already dominated.',
  fix: 'After every write and merge, keep only the versions that no other version dominates. Compare every entry, and count a missing one as 0.',
  *evidence(run, finding) {
    const read = findFailingRead(run, finding, 'dominated-sibling')
    if (read?.versions === undefined) return
    for (const version of read.versions) {
      const newer = findNewerVersion(version, read.versions)
      if (newer !== undefined)
        yield cite(
          [read.operation],
          `${formatRead(read)} But ${formatVersion(newer)} dominates ${formatVersion(version)}.`,
        )
    }
  },
}
