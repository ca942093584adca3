import { formatTime, type Mistake, pluralize } from '#checks'
import { countedSyncs } from '../checks/sync-counts.ts'

export const newCountCountsAll: Mistake = {
  slug: 'new-count-counts-all',
  title: 'Known values are counted as new',
  cause:
    'new_count is the length of the list that came in, and not the number of values in it that were unknown.',
  fix: 'Compare the size of your set before and after you add the list: the difference is new_count.',
  /** Every `new_count` was the length of the list, also where the node knew some of its values. */
  evidence(run) {
    const syncs = countedSyncs(run)
    const known = syncs.find(({ list, fresh }) => fresh.length < new Set(list).size)
    if (
      known === undefined ||
      syncs.some(({ list, said }) => said !== list.length && said !== new Set(list).size)
    )
      return undefined
    const { src, node, at, list, fresh, said } = known
    return `At ${formatTime(at)} ${src} sent ${node} a "gossip_sync" with ${pluralize(list.length, 'value')}. ${node} knew ${new Set(list).size - fresh.length} of them, and answered new_count ${JSON.stringify(said)}; so it did every time.`
  },
}
