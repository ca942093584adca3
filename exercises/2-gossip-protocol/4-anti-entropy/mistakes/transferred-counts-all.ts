import { formatTime, getReplicaHistory, type Mistake, pluralize } from '#checks'
import { type Value, valueKey } from '#trace'

export const transferredCountsAll: Mistake = {
  slug: 'transferred-counts-all',
  title: 'Known values are counted as transferred',
  cause:
    'transferred is the length of remote_messages, and not the number of values in it that were new to this node.',
  fix: 'Compare the size of your set before and after the merge: the difference is what was transferred.',
  /** `transferred` was the length of the list that came, though the node knew some of its values. */
  evidence(run) {
    const knowing = getReplicaHistory(run)
    let seen: string | undefined
    for (const { request, node, sent, reply } of run.index.operations) {
      const [arrival] = sent.deliveries
      const list = request.remote_messages
      if (request.type !== 'digest_sync' || !Array.isArray(list) || arrival === undefined) continue
      if (reply?.body.match !== false) continue
      const { transferred } = reply.body
      if (transferred !== list.length && transferred !== new Set(list).size) return undefined
      const keys = [...new Set((list as Value[]).map((value) => valueKey(value)))]
      const known = keys.filter((key) => knowing.hadValue(node, key, arrival)).length
      if (known === 0) continue
      seen ??= `At ${formatTime(arrival.at)} ${node} got a "digest_sync" with ${pluralize(list.length, 'value')}, of which it knew ${known}. It answered transferred ${String(transferred)}; so many came, and fewer were new.`
    }
    return seen
  },
}
