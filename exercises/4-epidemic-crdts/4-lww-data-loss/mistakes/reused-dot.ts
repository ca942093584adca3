import { formatOccurrences, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'

export const reusedCounter: Mistake = {
  slug: 'reused-dot',
  title: 'Counter value reused',
  cause:
    "The client's next counter comes from the context or from a stale count. Two values then get the same vector, and replicas can't tell them apart.",
  fix: "Count each client's writes per key, and set that entry after copying the context: { ...context, [src]: counter }.",
  supersedes: consequencesOfWrongVectors,
  evidence(run) {
    for (const write of getVvModeWrites(run)) {
      const { client } = write.operation
      const counter = getVectorEntry(write.reportedVc ?? {}, client)
      const previousCount = getVectorEntry(write.vc, client) - 1
      if (counter > 0 && counter <= previousCount)
        return `${formatWrite(write)} But ${client} had already written this key ${formatOccurrences(previousCount)}.`
    }
    return undefined
  },
}
