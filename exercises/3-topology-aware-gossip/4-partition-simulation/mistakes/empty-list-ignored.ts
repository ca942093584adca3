import { cite, formatList, formatTime, type Mistake } from '#checks'
import { findWrongLists } from '../checks/block-status.ts'
import type { BlockCommand } from '../checks/blocklist-history.ts'

export const emptyListIgnored: Mistake = {
  slug: 'empty-list-ignored',
  title: 'An empty blocklist is ignored',
  cause: 'The node ignores a "partition" request with an empty list, so the previous list stays in effect.',
  fix: 'Treat an empty list like any other. It replaces the previous list and unblocks every peer.',
  *evidence(run) {
    for (const { node, operation, commands, reported } of findWrongLists(run)) {
      const [previous, command] = commands.slice(-2)
      if (command === undefined || !isEmptyList(command) || String(previous?.blocklist) !== String(reported))
        continue
      yield cite(
        [previous?.operation, command.operation, operation],
        `${node} acknowledged an empty list at ${formatTime(command.operation.invokedAt)}, and then still reported its previous list, ${formatList(reported)}.`,
      )
    }
  },
  isRefutedBy: (run) => findWrongLists(run).some(({ commands }) => !isEmptyList(commands.at(-1))),
}

function isEmptyList(command?: BlockCommand): boolean {
  return command?.kind === 'partition' && command.blocklist.length === 0
}
