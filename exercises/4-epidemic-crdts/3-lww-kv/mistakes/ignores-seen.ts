import type { Mistake, Run } from '#checks'
import { Showing } from '../checks/shown-entries.ts'
import { beatenWrites } from '../checks/writes-win.ts'
import { stamped } from '../checks/wrong-stamps.ts'

export const ignoresSeen: Mistake = {
  slug: 'ignores-seen',
  title: 'A write beats only the node’s own writes',
  cause:
    'The node remembers the last ts that it gave itself, and not those of entries that came from elsewhere. One whose clock is ahead wins over everything that is written here afterwards, though it was seen before.',
  fix: 'Compare with the ts of the entry that is held under the key, whoever wrote it.',
  needsExactTiming: true,
  /** Writes win over the node's own earlier ones, and one loses to an entry that the node had from elsewhere. */
  evidence(run) {
    if (losesToOwn(run)) return undefined
    return stamped(run, ({ isOwn, isHeld, write, by }) => !isOwn && isHeld && write.entry.ts < by.entry.ts)
  },
  isRefutedBy: losesToOwn,
}

function losesToOwn(run: Run): boolean {
  return beatenWrites(new Showing(run)).some(({ isOwn }) => isOwn)
}
