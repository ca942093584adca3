import { cite, formatTime, formatValue, type Mistake, parseValueKeys } from '#checks'
import { areSetsEqual, findLossyMerges } from '../checks/lossy-merges.ts'

export const replacesOnMerge: Mistake = {
  slug: 'replaces-on-merge',
  title: 'Merge overwrites the local set',
  cause: 'The incoming set replaces the local one, so the last sender wins and local elements are lost.',
  fix: 'Take the union: keep your elements and add the incoming ones.',
  *evidence(run) {
    for (const {
      operation,
      loss,
      client,
      node,
      at,
      values,
      incoming,
      keysBefore,
      keysAfter,
    } of findLossyMerges(run)) {
      // If nothing in the request was new, an intersection would give the same result.
      if ([...incoming].every((key) => keysBefore.has(key)) || !areSetsEqual(keysAfter, incoming)) continue
      yield cite(
        [operation, loss],
        `At ${formatTime(at)}, ${node} had ${formatValue(parseValueKeys(keysBefore))} and merged ${formatValue(values)} from ${client}. Only ${formatValue(parseValueKeys(keysAfter))} remained.`,
      )
    }
  },
}
