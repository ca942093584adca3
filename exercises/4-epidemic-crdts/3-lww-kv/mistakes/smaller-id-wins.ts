import { formatTime, type Mistake } from '#checks'
import { firstOfAll } from '../checks/decided-ties.ts'
import { entryText } from '../checks/entry-order.ts'

export const smallerIdWins: Mistake = {
  slug: 'smaller-id-wins',
  title: 'On equal ts the smaller node id wins',
  cause:
    'Where ts are equal the nodes are compared the wrong way round. All replicas of this program agree, and on the other entry than everybody else.',
  fix: 'Take what comes if its ts is equal and its node > the one that is held.',
  /** Of entries with equal ts the one with the smaller node is kept, in whatever order they come. */
  evidence(run) {
    const tie = firstOfAll(run, ({ rightLast, rightFirst }) => !rightLast.isTaken && rightFirst.isTaken)
    if (tie === undefined) return undefined
    const { node, at, held, incoming } = tie.rightLast
    return `At ${formatTime(at)} ${node} held ${entryText(held)} and was given ${entryText(incoming)}, and kept what it held; and where they came the other way round, the same one was kept.`
  },
}
