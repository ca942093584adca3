import { cite, formatTime, type Mistake, pluralize } from '#checks'
import { findSyncExchanges } from '../checks/sync-counts.ts'

export const newCountCountsAll: Mistake = {
  slug: 'new-count-counts-all',
  title: 'Known values are counted as new',
  reasons: ['wrong-reply', 'wrong-new-count'],
  cause:
    'The node sets new_count to the length of the incoming array, which wrongly includes values that it already had.',
  fix: 'Compare the size of your set before and after adding the values. The difference is new_count.',
  *evidence(run) {
    const syncs = findSyncExchanges(run)
    if (syncs.some(({ values, reported }) => reported !== values.length && reported !== new Set(values).size))
      return
    for (const { src, node, at, values, newValues, reported, request, reply } of syncs) {
      const known = new Set(values).size - newValues.length
      if (known > 0)
        yield cite(
          [request, reply],
          `At ${formatTime(at)}, ${src} sent ${node} a "gossip_sync" with ${pluralize(values.length, 'value')}. ${node} already had ${known} of them but reported new_count: ${reported}.`,
        )
    }
  },
}
