import type { Mistake } from '#checks'
import { detectLosingWrite, getLosingWrites } from '../checks/writes-win.ts'

export const ignoresRemoteTimestamps: Mistake = {
  slug: 'ignores-seen',
  title: 'Timestamps ignore remote entries',
  cause:
    'The node tracks the last timestamp it assigned, but not the ones it received. An entry from a node with a fast clock then beats later local writes.',
  fix: 'Give each write a higher timestamp than the entry it replaces, even if another node wrote that entry.',
  needsExactTiming: true,
  evidence: (run, finding) =>
    detectLosingWrite(
      run,
      finding,
      ({ write, winner, isWinnerLocal }) => !isWinnerLocal && write.entry.ts < winner.entry.ts,
    ),
  isRefutedBy: (run) => getLosingWrites(run).some(({ isWinnerLocal }) => isWinnerLocal),
}
