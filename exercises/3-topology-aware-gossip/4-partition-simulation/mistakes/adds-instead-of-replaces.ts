import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { statusesOf } from '../checks/block-status.ts'
import { Blocks } from '../checks/blocks.ts'
import { laterMs, ordersBefore } from '../checks/settled-orders.ts'

export const addsInsteadOfReplaces: Mistake = {
  slug: 'adds-instead-of-replaces',
  title: 'Lists add up',
  cause: 'A new list is added to the names that are blocked already, so that only a heal frees anybody.',
  fix: 'Let the list of a "partition" take the place of the one before: blocked = new Set(body.blocked).',
  supersedes: ['empty-list-ignored'],
  /** A status that shows a node's last list together with one before it, long after the last came. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const status of statusesOf(run)) {
      const before = ordersBefore(blocks, status)
      const order = before.at(-1)
      const said = status.blocked
      if (order === undefined || order.list.length === 0 || !Array.isArray(said)) continue
      if (status.at < order.operation.invokedAt + laterMs) continue
      const kept = said.filter((name) => !order.list.includes(name as string)) as string[]
      const sinceHeal = before.slice(before.findLastIndex(({ kind }) => kind === 'heal') + 1, -1)
      const from = sinceHeal.findLast(({ list }) => kept.some((name) => list.includes(name)))
      const isUnion = order.list.every((name) => said.includes(name))
      if (
        from === undefined ||
        !isUnion ||
        !kept.every((name) => sinceHeal.some(({ list }) => list.includes(name)))
      )
        continue
      return `${status.node} was told at ${formatTime(from.operation.invokedAt)} to block ${formatList(from.list)} and at ${formatTime(order.operation.invokedAt)} to block ${formatList(order.list)}. At ${formatTime(status.at)} it said that it blocks ${formatValue(said)}: ${formatList(kept)} too.`
    }
    return undefined
  },
}
