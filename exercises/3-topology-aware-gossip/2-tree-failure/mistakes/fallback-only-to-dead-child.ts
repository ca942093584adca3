import { formatList, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { shortfallsIn, tell } from '../checks/fallback-shortfalls.ts'

export const fallbackOnlyToDeadChild: Mistake = {
  slug: 'fallback-only-to-dead-child',
  title: 'The fallback goes to the silent node only',
  cause:
    'After the time-out the value is sent once more to the neighbour that does not answer. That one may be dead; those behind it are alive and hear nothing.',
  fix: "Send directly to every node of the silent neighbour's side of the tree. You know the whole tree: start at the neighbour and go on to its neighbours and theirs, never back the way you came, and never over the edge to yourself.",
  supersedes: ['fallback-leaves-some-out', 'trusts-the-ack'],
  /** After a time-out the value went to the silent neighbour once more, and to nobody behind it. */
  evidence(run) {
    const found = shortfallsIn(run, workload).find(
      ({ wait, told }) => told.length === 1 && told[0] === wait.neighbour,
    )
    if (found === undefined) return undefined
    const { wait, left } = found
    return `${tell(wait)} ${wait.node} then sent it directly to ${wait.neighbour} itself, and to nobody else. ${formatList(left)}, behind ${wait.neighbour}, ${left.length === 1 ? 'was' : 'were'} never sent it.`
  },
}
