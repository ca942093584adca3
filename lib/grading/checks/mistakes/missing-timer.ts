import { isForward } from '../../../simulator/trace/trace-index.ts'
import { formatTime, pluralize } from '../format.ts'
import type { GossipSettings } from '../rounds/gossip-settings.ts'
import { getSendTrigger } from '../rounds/triggers.ts'
import { type Run, runEndTime } from '../run.ts'

/** In a run of many intervals no node ever sent anything of itself. */
export function detectMissingTimer(run: Run, { intervalMs }: GossipSettings): string | undefined {
  const until = runEndTime(run)
  // Alone a node has nobody to send anything to.
  if (run.trace.plan.nodes.length < 2) return undefined
  const forwards = run.index.serverMessages.filter(isForward)
  if (until < 5 * intervalMs || hasTimerSends(run)) return undefined
  const sent =
    forwards.length === 0
      ? 'no node sent any message'
      : `${pluralize(forwards.length, 'message')} left, every one because some message had come in`
  return `In ${formatTime(until)} ${sent}; no timer ever sent one.`
}

/** One run in which a timer sends shows that the program has one. */
export function hasTimerSends(run: Run): boolean {
  return run.index.serverMessages.some(
    (sent) => isForward(sent) && getSendTrigger(run, sent).kind === 'timer',
  )
}
