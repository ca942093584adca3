import type { Mistake } from '#checks'
import { bothWays, firstOfAll, type Tie } from '../checks/decided-ties.ts'
import { decisionsIn } from '../checks/merge-decisions.ts'

export const tieKeepsLocal: Mistake = {
  slug: 'tie-keeps-local',
  title: 'On equal ts what is held stays',
  cause:
    'The comparison is incoming.ts > held.ts and nothing more. Two replicas that hear of two tied entries in different orders end with different ones, and stay so.',
  fix: 'Go on where ts are equal: the greater node id wins.',
  /** What is held stays when ts are equal, whichever entry it is. */
  evidence(run) {
    const isKept = ({ rightLast, rightFirst }: Tie) => !rightLast.isTaken && !rightFirst.isTaken
    const kept = firstOfAll(run, isKept)
    return kept === undefined ? undefined : bothWays(kept, 'stayed')
  },
  /** An entry with a greater ts didn't win either. */
  isRefutedBy: (run) =>
    decisionsIn(run).some(
      ({ held, incoming, isAlone, isTaken }) => isAlone && !isTaken && incoming.ts > held.ts,
    ),
}
