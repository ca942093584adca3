import { cite, formatType, type Mistake } from '#checks'
import { findWrongLists } from '../checks/block-status.ts'
import { getBlocklists } from '../checks/blocklist-history.ts'

export const propagatesBlockToPeer: Mistake = {
  slug: 'tells-the-others',
  title: 'The block is propagated to the peer',
  cause:
    "When the node blocks a peer, it notifies the peer, which then blocks the node in return. A one-sided block wrongly becomes two-sided. A blocklist should change only at a client's request.",
  fix: 'Keep the blocklist local to the node that received it.',
  *evidence(run, finding) {
    if (finding?.reason !== 'wrong-blocked-list') return
    for (const { node: peer, operation, arrivalId, reported, commands } of findWrongLists(run))
      for (const node of reported) {
        const command = getBlocklists(run).commandAt(node, arrivalId)
        // If a client ever listed this node, the entry may just be stale.
        if (commands.some(({ blocklist }) => blocklist.includes(node)) || !command?.blocklist.includes(peer))
          continue
        const message = run.index.serverMessages.find(
          ({ event }) => event.dest === peer && event.cause === command.arrivalId,
        )
        if (message === undefined) continue
        yield cite(
          [message, operation],
          `${node} sent ${formatType(message.event.body.type)} to ${peer} when it was told to block it. ${peer} then reported ${node} as blocked, although no client had asked for that.`,
        )
      }
  },
}
