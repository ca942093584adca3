import { formatList, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { shortfallsIn, tell } from '../checks/fallback-shortfalls.ts'

export const fallbackLeavesSomeOut: Mistake = {
  slug: 'fallback-leaves-some-out',
  title: 'The fallback leaves out a part of the side',
  cause:
    "The silent neighbour's side of the tree is worked out too small. Mostly it is taken to be a child, with its descendants, when it is the parent: then the side goes up and over, to everybody who is not below this node.",
  fix: 'Start at the silent neighbour and go to all its neighbours, parent and children alike, and on from there, but never back over the edge between it and you.',
  supersedes: ['trusts-the-ack'],
  /** After a time-out the value was sent directly to some of the silent neighbour's side, and to the others by nobody. */
  evidence(run) {
    const found = shortfallsIn(run, workload).find(({ told }) => told.length > 0)
    if (found === undefined) return undefined
    const { wait, told, left } = found
    const others = told.filter((id) => id !== wait.neighbour)
    return `${tell(wait)} ${wait.node} then sent it directly to ${formatList(others.length > 0 ? others : told)}. ${formatList(left)}, on the same side of the tree, ${left.length === 1 ? 'was' : 'were'} never sent it.`
  },
}
