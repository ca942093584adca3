import { memoizePerRun, type Run } from '#checks'
import { groupUpdatesByKey, hadObserved, isVisibleAfter, type Update, wasVisibleBefore } from './updates.ts'

/** An add on a node that had observed the element's removal. `hadAdded` means that the same node added it before. */
type ReAdd = { add: Update; removal: Update; isVisible: boolean; hadAdded: boolean }

export const findReAdds = memoizePerRun((run: Run): ReAdd[] =>
  [...groupUpdatesByKey(run).values()].flatMap((updates) =>
    updates.flatMap((add, index): ReAdd[] => {
      const earlier = updates.slice(0, index)
      const removal = earlier.findLast(({ kind }) => kind === 'remove')
      if (add.kind !== 'add' || removal === undefined || wasVisibleBefore(run, add)) return []
      if (hadObserved(run, add, removal) !== true) return []
      const hadAdded = earlier.some(({ kind, node }) => kind === 'add' && node === add.node)
      return [{ add, removal, isVisible: isVisibleAfter(run, add), hadAdded }]
    }),
  ),
)
