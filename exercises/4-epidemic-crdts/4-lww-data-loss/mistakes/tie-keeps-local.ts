import { cite, formatTime, getStoreHistory, type Mistake } from '#checks'
import { convergeWithinMs } from '../bounds.ts'
import { checkConvergence, findFinalReads, losesWholeKeys } from '../checks/convergence.ts'
import { returnsWrite } from '../checks/reads.ts'
import { findMessagesWithWrite, formatVersion, isLwwMode } from '../checks/writes.ts'
import { findFailingTransition } from './failure.ts'

export const tieKeepsLocal: Mistake = {
  slug: 'tie-keeps-local',
  title: 'No tie-breaker for equal timestamps',
  cause:
    'In lww mode, the tie-breaker is missing or never takes effect. When two timestamps are equal, each node keeps the version that it already has.',
  fix: 'On equal timestamps, let the higher node ID win, so that every node makes the same choice.',
  *evidence(run, finding) {
    const failing = findFailingTransition(run, finding)
    if (!isLwwMode(run) || failing === undefined || failing.isClientWrite) return
    const [[loser], [winner]] = [failing.after, failing.expected]
    if (loser?.node !== failing.node || loser.clock !== winner?.clock || !failing.before.includes(loser))
      return
    // With an inverted tie-breaker, the winner's node would have taken the loser.
    const wasDelivered = findMessagesWithWrite(run, loser, winner.node).some(
      ({ deliveries }) => deliveries.length > 0,
    )
    if (wasDelivered && !getStoreHistory(run).everStored(winner.node, loser))
      yield cite(
        [loser.operation, winner.operation],
        `${loser.node} accepted ${formatVersion(loser)} and ${winner.node} accepted ${formatVersion(winner)}, both at ${formatTime(loser.clock)} on their clocks. Each received the other's version but didn't store it.`,
      )
  },
  /** A failure that doesn't involve a tie rules out this mistake. */
  isRefutedBy: (run) =>
    losesWholeKeys(run) ||
    (isLwwMode(run)
      ? findFinalReads(run).some(
          ({ read, expected }) =>
            !read.earlierWrites.some(
              (write) => write.clock === expected[0]?.clock && returnsWrite(read, write),
            ),
        )
      : checkConvergence(run, convergeWithinMs).kind === 'fails'),
}
