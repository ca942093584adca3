import type { Mistake, Run } from '#checks'
import { detectLosingWrite, getLosingWrites } from '../checks/writes-win.ts'

export const ignoresRemoteTimestamps: Mistake = {
  slug: 'ignores-seen',
  title: 'Timestamps ignore remote entries',
  cause:
    'The node tracks the last timestamp it assigned, but not the ones it received. An entry from a node with a fast clock then beats later local writes.',
  fix: 'Give each write a higher timestamp than the entry it replaces, even if another node wrote that entry.',
  needsExactTiming: true,
  evidence(run) {
    if (losesToLocalWrite(run)) return undefined
    return detectLosingWrite(run, ({ write, winner }) => write.entry.ts < winner.entry.ts)
  },
  isRefutedBy: losesToLocalWrite,
}

function losesToLocalWrite(run: Run): boolean {
  return getLosingWrites(run).some(({ isWinnerLocal }) => isWinnerLocal)
}
