import { cite, formatTime, formatValue, type Mistake, parseValueKeys } from '#checks'
import { areSetsEqual, findLossyMerges } from '../checks/lossy-merges.ts'

export const mergeTakesIntersection: Mistake = {
  slug: 'intersection',
  title: 'Merge takes the intersection',
  cause:
    'The node merges by intersection. Like union, intersection is commutative, associative and idempotent, but it discards elements that either replica lacks.',
  fix: 'Take the union: keep every element that is in either set.',
  *evidence(run) {
    const merges = findLossyMerges(run)
    const isIntersection = ({ incoming, keysBefore, keysAfter }: (typeof merges)[number]) =>
      areSetsEqual(keysAfter, new Set([...keysBefore].filter((key) => incoming.has(key))))
    // An empty result alone could also mean that the merge clears the set.
    if (!merges.every(isIntersection) || !merges.some(({ keysAfter }) => keysAfter.size > 0)) return
    for (const { operation, loss, client, node, at, values, keysBefore, keysAfter } of merges) {
      yield cite(
        [operation, loss],
        `At ${formatTime(at)}, ${node} had ${formatValue(parseValueKeys(keysBefore))} and merged ${formatValue(values)} from ${client}. The result was their intersection, ${formatValue(parseValueKeys(keysAfter))}.`,
      )
    }
  },
}
