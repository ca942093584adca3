import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { getBlocklists } from '../checks/blocklist-history.ts'
import { findStatusIntervals } from '../checks/drop-count.ts'

export const dropCountResetByHeal: Mistake = {
  slug: 'drop-count-reset-by-heal',
  title: 'The drop counter is reset',
  cause: 'The "heal" or "partition" handler resets messages_dropped.',
  fix: 'Initialize messages_dropped to 0 at startup and never reset it.',
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const { node, before, after, growth } of findStatusIntervals(run)) {
      if (before === undefined || growth >= 0) continue
      const command = blocklists
        .commands(node)
        .find(({ arrivalId }) => before.arrivalId < arrivalId && arrivalId < after.arrivalId)
      if (command === undefined) continue
      return `${node} reported messages_dropped: ${formatValue(before.dropped)} at ${formatTime(before.at)}, received ${formatType(command.kind)} at ${formatTime(command.operation.invokedAt)}, and reported ${formatValue(after.dropped)} at ${formatTime(after.at)}.`
    }
    return undefined
  },
}
