import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { findAckedCommands, gracePeriodMs } from '../checks/acked-commands.ts'
import { findStatusReplies } from '../checks/block-status.ts'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const blocklistsAccumulate: Mistake = {
  slug: 'adds-instead-of-replaces',
  title: 'Blocklists accumulate',
  cause:
    'The node extends its blocklist instead of replacing it, so peers stay blocked until a "heal" request arrives.',
  fix: 'Replace the blocklist on every "partition" request: blocked = new Set(body.blocked).',
  supersedes: ['empty-list-ignored'],
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const status of findStatusReplies(run)) {
      const commands = findAckedCommands(blocklists, status)
      const command = commands.at(-1)
      const reported = status.blocked
      if (command === undefined || command.blocklist.length === 0 || !Array.isArray(reported)) continue
      if (status.at < command.operation.invokedAt + gracePeriodMs) continue
      const stale = reported.filter((peer) => !command.blocklist.includes(peer as string)) as string[]
      const sinceHeal = commands.slice(commands.findLastIndex(({ kind }) => kind === 'heal') + 1, -1)
      const earlier = sinceHeal.findLast(({ blocklist }) => stale.some((peer) => blocklist.includes(peer)))
      const isUnion = command.blocklist.every((peer) => reported.includes(peer))
      if (
        earlier === undefined ||
        !isUnion ||
        !stale.every((peer) => sinceHeal.some(({ blocklist }) => blocklist.includes(peer)))
      )
        continue
      return `${status.node} was told to block ${formatList(earlier.blocklist)} at ${formatTime(earlier.operation.invokedAt)}, then ${formatList(command.blocklist)} at ${formatTime(command.operation.invokedAt)}. At ${formatTime(status.at)}, it reported ${formatValue(reported)}, which still includes ${formatList(stale)}.`
    }
    return undefined
  },
}
