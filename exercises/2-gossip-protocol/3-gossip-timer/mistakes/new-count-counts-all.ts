import { formatTime, type Mistake, pluralize } from '#checks'
import { findSyncExchanges } from '../checks/sync-counts.ts'

export const newCountCountsAll: Mistake = {
  slug: 'new-count-counts-all',
  title: 'Known values are counted as new',
  cause:
    'The node sets new_count to the length of the incoming array, which wrongly includes values that it already had.',
  fix: 'Compare the size of your set before and after adding the values. The difference is new_count.',
  evidence(run) {
    const syncs = findSyncExchanges(run)
    const example = syncs.find(({ values, newValues }) => newValues.length < new Set(values).size)
    if (
      example === undefined ||
      syncs.some(({ values, reported }) => reported !== values.length && reported !== new Set(values).size)
    )
      return undefined
    const { src, node, at, values, newValues, reported } = example
    return `At ${formatTime(at)}, ${src} sent ${node} a "gossip_sync" with ${pluralize(values.length, 'value')}. ${node} already had ${new Set(values).size - newValues.length} of them but reported new_count: ${JSON.stringify(reported)}. Every reply counted all the values.`
  },
}
