import { entryOf, vectorText } from '../../../../lib/check/versions/version-vector.ts'
import { often, show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { keyText } from '../checks/version-words.ts'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const reusedDot: Mistake = {
  slug: 'reused-dot',
  title: 'A number is given out twice',
  cause:
    'The next number of a client comes from the context, or from a count that the node does not keep up to date. So the client gets the same vector again for another value, and no replica can tell the two apart.',
  fix: "Count each client's writes of each key, and put that number into the client's entry last: { ...context, [src]: number }.",
  instead: consequencesOfWrongVectors,
  /** A client got a number that was no larger than that of its write before. */
  evidence(run) {
    for (const { operation, arrival, key, value, context, vc, answered } of vectorsIn(run)) {
      const { client, node } = operation
      const entry = entryOf(answered ?? {}, client)
      const known = entryOf(vc, client) - 1
      if (answered === undefined || entry === 0 || entry > known) continue
      return `At ${time(arrival.at)} ${client} wrote ${keyText(key)} = ${show(value)} at ${node} with the context ${vectorText(context)}, and was answered ${vectorText(answered)}. But it had written this key ${often(known)} before.`
    }
    return undefined
  },
}
