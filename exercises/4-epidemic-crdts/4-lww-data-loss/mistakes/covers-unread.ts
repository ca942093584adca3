import { formatList, formatTime, formatValue, formatVector, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const coversUnread: Mistake = {
  slug: 'covers-unread',
  title: 'A write covers what its client has not read',
  cause:
    "The new vector is made of what the node knows, its siblings' entries among it, and not of the context. So it says that the client had read them all.",
  fix: "Begin with the context, and raise one entry in it, the client's own. What the node knows decides the number in that entry, and nothing else.",
  supersedes: consequencesOfWrongVectors,
  /** A vector claims that its client had read what was not in its context, though the node held it. */
  evidence(run) {
    const writes = vectorsIn(run)
    for (const [place, written] of writes.entries()) {
      const { operation, arrival, key, value, context, reportedVc } = written
      const before = writes.slice(0, place).filter((other) => other.key === key)
      const claimed = Object.keys(reportedVc ?? {}).filter(
        (client) =>
          client !== operation.client &&
          getVectorEntry(reportedVc ?? {}, client) > getVectorEntry(context, client) &&
          before.some(({ vc }) => getVectorEntry(vc, client) >= getVectorEntry(reportedVc ?? {}, client)),
      )
      if (reportedVc === undefined || claimed.length === 0) continue
      return `At ${formatTime(arrival.at)} ${operation.client} wrote ${formatValue(value)} at ${operation.node} with the context ${formatVector(context)}, and was answered ${formatVector(reportedVc)}. That says it had read the writes of ${formatList(claimed)}, and it had not: they are not in its context.`
    }
    return undefined
  },
}
