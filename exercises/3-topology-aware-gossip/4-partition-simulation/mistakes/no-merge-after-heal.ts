import { findValuesInBody, formatTime, formatValue, getWritesByValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { valueKey } from '#trace'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const noMergeAfterHeal: Mistake = {
  slug: 'no-merge-after-heal',
  title: 'No anti-entropy after the partition heals',
  cause:
    'The node forwards each value once and never retries a send that was blocked. After the partition heals, the two sides never compare state.',
  fix: 'About every 500 ms, have each node exchange its full state with a random peer. To reduce traffic, compare digests first.',
  /** A value is still missing after the last heal, and no node resent an old value or sent anything that could be a digest. */
  evidence(run) {
    const blocklists = getBlocklists(run)
    const commands = blocklists.commands()
    const lastBlock = commands.findLastIndex(({ blocklist }) => blocklist.length > 0)
    const healedAt = commands.at(-1)?.operation.invokedAt
    if (lastBlock < 0 || healedAt === undefined) return undefined
    const { nodes } = run.trace.plan
    if (nodes.some((node) => blocklists.at(node, run.trace.events.length).possibly.size > 0)) return undefined
    const writes = getWritesByValue(run, workload)
    const values = [...writes.values()].flat().map(({ request }) => request[workload.valueField])
    const wasWrittenSince = (key: string, from: number) =>
      (writes.get(key) ?? []).some(({ invokedAt }) => invokedAt >= from)
    const hasAntiEntropy = run.index.serverMessages.some(({ event, isReply }) => {
      if (isReply || event.at < healedAt - maxInFlightMs) return false
      const payload = [...findValuesInBody(event.body, new Set(values))]
      if (payload.length === 0) return event.at >= healedAt + maxInFlightMs
      return payload.some(
        (value) => !wasWrittenSince(valueKey(value), Math.min(healedAt - 1, event.at - maxInFlightMs)),
      )
    })
    if (hasAntiEntropy || run.index.serverMessages.length === 0) return undefined
    for (const [key, [write]] of writes) {
      const replicas = run.index.replicaState.get(key)
      const missing = nodes.find((node) => !replicas?.holders.has(node))
      const [holder] = replicas?.holders ?? []
      if (missing === undefined || holder === undefined || write === undefined) continue
      if (wasWrittenSince(key, healedAt - 1)) continue
      return `${write.client} broadcast ${formatValue(write.request[workload.valueField])} to ${write.node} at ${formatTime(write.invokedAt)}. ${missing} didn't have it when the partition healed at ${formatTime(healedAt)}. After ${formatTime(healedAt + maxInFlightMs)}, no node requested state or resent an old value.`
    }
    return undefined
  },
}

/** An upper bound on how long a message stays in flight. */
const maxInFlightMs = 300
