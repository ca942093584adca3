import { memoizePerRun, type Run } from '#checks'
import { hadHeard, showedBefore, showsAfter, type Update, updatesByKey } from './updates.ts'

/** An addition of what its node no longer showed, because of a removal that it had heard of. */
type Again = { add: Update; removal: Update; isShown: boolean; hadAdded: boolean }

export const againsOf = memoizePerRun((run: Run): Again[] =>
  [...updatesByKey(run).values()].flatMap((updates) =>
    updates.flatMap((add, place): Again[] => {
      const earlier = updates.slice(0, place)
      const removal = earlier.findLast(({ kind }) => kind === 'remove')
      if (add.kind !== 'add' || removal === undefined || showedBefore(run, add)) return []
      if (hadHeard(run, add, removal) !== true) return []
      const hadAdded = earlier.some(({ kind, node }) => kind === 'add' && node === add.node)
      return [{ add, removal, isShown: showsAfter(run, add), hadAdded }]
    }),
  ),
)
