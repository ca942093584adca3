import type { Mistake } from '#checks'
import { bothWays, firstOfAll } from '../checks/decided-ties.ts'

export const tieTakesRemote: Mistake = {
  slug: 'tie-takes-remote',
  title: 'On equal ts what comes is taken',
  cause:
    'The comparison is incoming.ts >= held.ts, or looks no further than ts. Two replicas that hear of two tied entries in different orders end with different ones, and swap them for ever.',
  fix: 'Go on where ts are equal: the greater node id wins.',
  /** What comes is taken when ts are equal, whichever entry it is. */
  evidence(run) {
    const taken = firstOfAll(run, ({ rightLast, rightFirst }) => rightLast.isTaken && rightFirst.isTaken)
    return taken === undefined ? undefined : bothWays(taken, 'gave way')
  },
}
