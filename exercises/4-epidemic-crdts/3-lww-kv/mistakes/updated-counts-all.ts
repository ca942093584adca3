import { formatTime, formatValue, type Mistake } from '#checks'
import type { Operation } from '#trace'
import { entryText } from '../checks/entry-order.ts'
import { decisionsIn } from '../checks/merge-decisions.ts'
import { entriesOf } from '../checks/replica.ts'

export const updatedCountsAll: Mistake = {
  slug: 'updated-counts-all',
  title: 'updated counts all entries',
  cause: 'updated is the number of entries that came, and not of the keys whose entry is another one now.',
  fix: 'Let the function that compares and stores say whether it stored, and count that.',
  /** Every `kv_merge` was answered with the number of its entries, also one of which the node took nothing. */
  evidence(run) {
    const merges = run.index.operations.filter(({ reply }) => reply?.body.type === 'kv_merge_ok')
    const counted = ({ request, reply }: Operation) =>
      entriesOf(request.entries).length === reply?.body.updated
    if (!merges.every(counted)) return undefined
    // An older one: who counts ties alone has another mistake.
    const refused = decisionsIn(run).find(({ isTaken, held, incoming }) => !isTaken && incoming.ts < held.ts)
    if (refused === undefined) return undefined
    const { node, at, key, held, incoming } = refused
    const merge = merges.find(
      (operation) => operation.node === node && operation.sent.deliveries[0]?.at === at,
    )
    return `At ${formatTime(at)} ${node} was given ${formatValue(key)} as ${entryText(incoming)}, and kept ${entryText(held)}. It answered updated ${formatValue(merge?.reply?.body.updated)}. In every answer that was the number of the entries that had come.`
  },
}
