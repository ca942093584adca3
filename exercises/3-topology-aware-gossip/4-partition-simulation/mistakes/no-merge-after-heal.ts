import { findValuesInBody, formatTime, formatValue, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { valueKey } from '#trace'
import { Blocks } from '../checks/blocks.ts'

export const noMergeAfterHeal: Mistake = {
  slug: 'no-merge-after-heal',
  title: 'Nothing is told again after the heal',
  cause:
    'Each value is sent when it comes, and a send that was given up is not made up for. After the heal nobody compares what the two sides know.',
  fix: 'Let every node meet a random peer every 500 ms or so, whatever happened before, and let both tell all they know, or a digest of it first.',
  /**
   * After the last block was lifted some node lacks a value for good, and nobody said a word about what was before, not
   * even as the block was lifted: whatever was sent told of values that had just come. A question that names no value
   * would be such a word.
   */
  evidence(run) {
    const blocks = new Blocks(run)
    const orders = blocks.orders()
    const lastBlock = orders.findLastIndex(({ list }) => list.length > 0)
    const liftedAt = orders.at(-1)?.operation.invokedAt
    if (lastBlock < 0 || liftedAt === undefined) return undefined
    const { nodes } = run.trace.plan
    if (nodes.some((node) => blocks.at(node, run.trace.events.length).perhaps.size > 0)) return undefined
    const writes = getWritesByValue(run, workload)
    const values = [...writes.values()].flat().map(({ request }) => request[workload.field])
    const cameSince = (key: string, from: number) =>
      (writes.get(key) ?? []).some(({ invokedAt }) => invokedAt >= from)
    const talk = run.index.serverMessages.some(({ event, isReply }) => {
      if (isReply || event.at < liftedAt - underWayMs) return false
      const named = [...findValuesInBody(event.body, new Set(values))]
      if (named.length === 0) return event.at >= liftedAt + underWayMs
      return named.some((value) => !cameSince(valueKey(value), Math.min(liftedAt - 1, event.at - underWayMs)))
    })
    if (talk || run.index.serverMessages.length === 0) return undefined
    for (const [key, [write]] of writes) {
      const known = run.index.replicaState.get(key)
      const missing = nodes.find((node) => !known?.holders.has(node))
      const [holder] = known?.holders ?? []
      if (missing === undefined || holder === undefined || write === undefined) continue
      if (cameSince(key, liftedAt - 1)) continue
      return `${write.client} brought ${formatValue(write.request[workload.field])} to ${write.node} at ${formatTime(write.invokedAt)}. As the last block was lifted, at ${formatTime(liftedAt)}, ${missing} lacked it. From ${formatTime(liftedAt + underWayMs)} on no node asked another anything, or told it anything that had come before.`
    }
    return undefined
  },
}

/** What is under way as the last block is lifted has come by then. */
const underWayMs = 300
