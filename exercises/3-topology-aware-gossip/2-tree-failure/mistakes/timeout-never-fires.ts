import type { Mistake } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'
import { describeGap, findFallbackGaps } from '../checks/fallback-gaps.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const timeoutNeverFires: Mistake = {
  slug: 'timeout-never-fires',
  title: 'The ack timeout never fires',
  cause:
    'The node never notices that an ack is overdue. It may not track pending acks or check their age. If it does both, look for a send time that is mistaken for a duration or reset on every check.',
  fix: 'Record node.now() when sending a value to a neighbor. In check_acks or on a timer, time out every pending entry that is at least 500 ms old.',
  *evidence(run, finding) {
    const { waits, direct } = getTreeTraffic(run)
    for (const gap of findFallbackGaps(run, finding)) {
      const { node, neighbor, send, ack } = gap.wait
      // A different bug could have let a later send overwrite this one.
      const isLast = !waits.some(
        (wait) => wait.node === node && wait.neighbor === neighbor && wait.send.id > send.id,
      )
      if (isLast && ack === undefined && !direct.some(({ sent }) => sent.event.src === node && !sent.isReply))
        yield describeGap(gap)
    }
  },
  isRefutedBy: (run) =>
    findCounterReplies(run, 'failure_stats').some(({ body }) => Number(body.total_failures) > 0) ||
    findCounterReplies(run, 'check_acks').some(({ body }) => Number(body.timed_out) > 0),
}
