import { formatTime, pluralize } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import type { Run } from '../checks/run.ts'
import type { Mistake } from './mistake.ts'

/** Five rounds at the slowest interval that any task allows. */
const minRunMs = 5000

function hasTimerSends(run: Run): boolean {
  return run.forwards().some((sent) => run.triggerOf(sent).kind === 'timer')
}

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No timer sent any gossip',
  cause:
    "The node's timer is never started, is far too slow, or sends nothing. A peer that misses a message may never get the value.",
  fix: 'Check that a repeating timer starts with the node, fires about every 200 ms, and really sends your state to some peers.',
  exampleTask: '2.3',
  /** Detects a cluster in which no timer sent a message. */
  *evidence(run) {
    const until = run.endsAt
    if (run.trace.plan.nodes.length < 2) return
    const forwards = run.forwards()
    if (until < minRunMs || hasTimerSends(run)) return
    const sent =
      forwards.length === 0
        ? 'The nodes sent no gossip at all'
        : `The nodes sent ${pluralize(forwards.length, 'message')}, only in response to incoming messages`
    const firstLearns = [...run.index.replicaState.values()].map(
      ({ learned }) => learned.values().next().value,
    )
    // Any timer should have been started by then, and should have spread these values.
    for (const event of [...firstLearns, ...run.trace.events.filter(({ kind }) => kind === 'start')])
      yield cite([event], `No timer sent a message in ${formatTime(until)}. ${sent}.`)
  },
  isRefutedBy: hasTimerSends,
}
