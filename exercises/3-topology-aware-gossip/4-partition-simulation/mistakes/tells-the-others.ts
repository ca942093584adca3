import { formatTime, formatType, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { findStatusReplies } from '../checks/block-status.ts'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const propagatesBlockToPeer: Mistake = {
  slug: 'tells-the-others',
  title: 'The block is propagated to the peer',
  cause:
    "When the node blocks a peer, it notifies the peer, which then blocks the node in return. A one-sided block wrongly becomes two-sided. A blocklist should change only at a client's request.",
  fix: 'Keep the blocklist local to the node that received it.',
  supersedes: ['adds-instead-of-replaces', 'blocks-nothing', 'blocks-incoming-only', 'counts-sends-only'],
  evidence(run) {
    const blocklists = getBlocklists(run)
    for (const { node: peer, at, arrivalId, blocked } of findStatusReplies(run)) {
      const lists = blocklists.listsAt(peer, arrivalId)
      if (!Array.isArray(blocked) || lists.length !== 1) continue
      for (const node of blocked as string[]) {
        const command = blocklists.commandAt(node, arrivalId)
        if (lists[0]?.includes(node) || !command?.blocklist.includes(peer)) continue
        const message = run.index.serverMessages.find(
          ({ event }) =>
            event.src === node &&
            event.dest === peer &&
            event.cause === command.arrivalId &&
            !isClient(event.dest),
        )
        if (message === undefined) continue
        return `At ${formatTime(command.operation.invokedAt)}, ${node} was told to block ${peer} and sent it ${formatType(message.event.body.type)}. At ${formatTime(at)}, ${peer} reported blocked: ${formatValue(blocked)}, although no client had told it to block ${node}.`
      }
    }
    return undefined
  },
}
