import { findMerges, formatTime, formatValue, type Mistake, parseValueKeys } from '#checks'
import { valueKey } from '#trace'
import { workload } from '../bounds.ts'
import { areSetsEqual } from '../checks/same-set.ts'

export const replacesOnMerge: Mistake = {
  slug: 'replaces-on-merge',
  title: 'Merge overwrites the local set',
  cause: 'The incoming set replaces the local one, so the last sender wins and local elements are lost.',
  fix: 'Take the union: keep your elements and add the incoming ones.',
  supersedes: ['new-count-off'],
  evidence(run) {
    for (const { client, node, at, values, keysBefore, keysAfter } of findMerges(run, workload)) {
      const incoming = new Set(values.map(valueKey))
      const lost = [...keysBefore].filter((key) => !incoming.has(key))
      if (incoming.size === 0 || lost.length === 0 || !areSetsEqual(keysAfter, incoming)) continue
      return `At ${formatTime(at)}, ${node} had ${formatValue(parseValueKeys(keysBefore))} and merged ${formatValue(values)} from ${client}. Only ${formatValue(parseValueKeys(keysAfter))} remained.`
    }
    return undefined
  },
}
