import {
  formatOccurrences,
  formatTime,
  formatValue,
  formatVector,
  getVectorEntry,
  type Mistake,
} from '#checks'
import { keyText } from '../checks/version-words.ts'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const reusedDot: Mistake = {
  slug: 'reused-dot',
  title: 'A number is given out twice',
  cause:
    'The next number of a client comes from the context, or from a count that the node does not keep up to date. So the client gets the same vector again for another value, and no replica can tell the two apart.',
  fix: "Count each client's writes of each key, and put that number into the client's entry last: { ...context, [src]: number }.",
  supersedes: consequencesOfWrongVectors,
  /** A client got a number that was no larger than that of its write before. */
  evidence(run) {
    for (const { operation, arrival, key, value, context, vc, reportedVc } of vectorsIn(run)) {
      const { client, node } = operation
      const entry = getVectorEntry(reportedVc ?? {}, client)
      const known = getVectorEntry(vc, client) - 1
      if (reportedVc === undefined || entry === 0 || entry > known) continue
      return `At ${formatTime(arrival.at)} ${client} wrote ${keyText(key)} = ${formatValue(value)} at ${node} with the context ${formatVector(context)}, and was answered ${formatVector(reportedVc)}. But it had written this key ${formatOccurrences(known)} before.`
    }
    return undefined
  },
}
