import { formatList, formatTime, type Mistake } from '#checks'
import { findAckedCommands, gracePeriodMs } from '../checks/acked-commands.ts'
import { findStatusReplies } from '../checks/block-status.ts'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const emptyListIgnored: Mistake = {
  slug: 'empty-list-ignored',
  title: 'An empty blocklist is ignored',
  cause: 'The node ignores a "partition" request with an empty list, so the previous list stays in effect.',
  fix: 'Treat an empty list like any other. It replaces the previous list and unblocks every peer.',
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const status of findStatusReplies(run)) {
      const [previous, command] = findAckedCommands(blocklists, status).slice(-2)
      if (previous === undefined || command?.kind !== 'partition' || command.blocklist.length > 0) continue
      if (status.at < command.operation.invokedAt + gracePeriodMs) continue
      if (
        previous.blocklist.length === 0 ||
        JSON.stringify(previous.blocklist) !== JSON.stringify(status.blocked)
      )
        continue
      return `${status.node} was told to block ${formatList(previous.blocklist)} at ${formatTime(previous.operation.invokedAt)} and received an empty list at ${formatTime(command.operation.invokedAt)}. At ${formatTime(status.at)}, it still reported the old list.`
    }
    return undefined
  },
}
