import { formatTime, type Mistake } from '#checks'
import { checkRejoin } from '../checks/deadlines.ts'
import { findCrash, findRefutation } from '../checks/history.ts'

export const rejoinsWithOldIncarnation: Mistake = {
  slug: 'returns-with-old-number',
  title: "A restarted node doesn't refute being dropped",
  cause:
    'The node restarts at incarnation 0, so its "dropped" status still takes precedence. Either the node never learns that it was dropped, or it ignores the update.',
  fix: 'Reply to pings even from dropped nodes. In every message, tell the receiver its status in your table. Refute "dropped" just as you refute "suspect".',
  evidence(run) {
    const crash = findCrash(run)
    if (crash?.restartAt === undefined || run.trace.end.kind !== 'finished') return undefined
    if (checkRejoin(run).kind !== 'fails' || findRefutation(run, crash.node, 0) !== undefined)
      return undefined
    return `${crash.node} restarted at ${formatTime(crash.restartAt)}. At ${formatTime(run.trace.end.at)}, it was still dropped and at incarnation 0.`
  },
}
