import { cite, type Evidence, formatTime, getReplicaHistory, type Mistake, pluralize } from '#checks'
import { type Value, valueKey } from '#trace'

export const transferredCountsAll: Mistake = {
  slug: 'transferred-counts-all',
  title: 'Known values are counted as transferred',
  reasons: ['wrong-reply'],
  cause:
    'The node sets "transferred" to the length of remote_messages, which wrongly includes values that it already had.',
  fix: 'Compare the size of your set before and after the merge, and report the difference.',
  *evidence(run) {
    const history = getReplicaHistory(run)
    const overcounts: Evidence[] = []
    for (const operation of run.index.operations) {
      const { request, node, sent, reply } = operation
      const [arrival] = sent.deliveries
      const list = request.remote_messages
      if (request.type !== 'digest_sync' || !Array.isArray(list) || arrival === undefined) continue
      if (reply?.body.match !== false) continue
      const { transferred } = reply.body
      if (transferred !== list.length && transferred !== new Set(list).size) return
      const keys = [...new Set((list as Value[]).map((value) => valueKey(value)))]
      const known = keys.filter((key) => history.hadValue(node, key, arrival)).length
      if (known === 0) continue
      overcounts.push(
        cite(
          [operation],
          `At ${formatTime(arrival.at)}, ${node} received a "digest_sync" with ${pluralize(list.length, 'value')}. It already had ${known} of them but reported transferred: ${String(transferred)}.`,
        ),
      )
    }
    yield* overcounts
  },
}
