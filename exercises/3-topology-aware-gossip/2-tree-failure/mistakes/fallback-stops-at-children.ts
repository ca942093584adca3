import { formatList, getReportedNeighbors, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { shortfallsIn, tell } from '../checks/fallback-shortfalls.ts'

export const fallbackStopsAtChildren: Mistake = {
  slug: 'fallback-stops-at-children',
  title: 'The fallback reaches the next row only',
  cause:
    "After the time-out the value is sent directly to the silent node's other neighbours, and these do not send it on. Whoever is further behind hears nothing.",
  fix: "Send directly to every node of the silent neighbour's side, however deep. Or let those who get it directly send it on, but not to the silent node.",
  supersedes: ['fallback-leaves-some-out', 'trusts-the-ack'],
  /** After a time-out the value went to the silent neighbour's own neighbours, and no further. */
  evidence(run) {
    const neighbours = getReportedNeighbors(run)
    const found = shortfallsIn(run, workload).find(({ wait, told }) => {
      const next = (neighbours.get(wait.neighbour) ?? []).filter((id) => id !== wait.node)
      const others = told.filter((id) => id !== wait.neighbour)
      return others.length > 0 && others.length === next.length && others.every((id) => next.includes(id))
    })
    if (found === undefined) return undefined
    const { wait, told, left } = found
    return `${tell(wait)} ${wait.node} then sent it directly to ${formatList(told)}, and to nobody else. ${formatList(left)}, further behind ${wait.neighbour}, ${left.length === 1 ? 'was' : 'were'} never sent it.`
  },
}
