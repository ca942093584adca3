import {
  cite,
  findMessagesContaining,
  findSearchToken,
  formatKeyValue,
  formatTime,
  type Mistake,
  runEndTime,
} from '#checks'
import { findDivergence } from '../checks/convergence.ts'

export const neverConverges: Mistake = {
  slug: 'never-converges',
  title: 'Replication stops after a dropped message',
  cause:
    'The node stops sending a write before every replica has it. Nothing repairs the gaps left by message loss or a partition.',
  fix: 'Have each node periodically exchange its state with a peer, even when nothing has changed.',
  *evidence(run) {
    const endAt = runEndTime(run)
    const divergence = findDivergence(run, endAt)
    const token = divergence && findSearchToken(divergence.newest.value)
    // If the nodes are still sending messages, anti-entropy exists and has a different bug.
    const lastSentAt = run.index.serverMessages.at(-1)?.event.at ?? 0
    if (divergence === undefined || token === undefined || lastSentAt > endAt - minIdleMs) return
    const messages = findMessagesContaining(run, token, divergence.staleNode)
    // If the node received the write and rejected it, the bug is in conflict resolution.
    if (messages.length === 0 || messages.some(({ deliveries }) => deliveries.length > 0)) return
    yield cite(
      messages,
      `Every message that carried ${formatKeyValue(divergence.newest)} to ${divergence.staleNode} was dropped. No node sent anything after ${formatTime(lastSentAt)}.`,
    )
  },
}

/** A cluster that is merely slow would still have sent a message this close to the end of the run. */
const minIdleMs = 4500
