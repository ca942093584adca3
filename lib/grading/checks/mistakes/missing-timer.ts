import { isForward } from '../../../simulator/trace/trace-index.ts'
import { cite, type Evidence } from '../evidence.ts'
import { formatTime, pluralize } from '../format.ts'
import type { GossipSettings } from '../rounds/gossip-settings.ts'
import { getSendTrigger } from '../rounds/triggers.ts'
import { type Run, runEndTime } from '../run.ts'

/** Detects a cluster in which no timer sent a message over at least five gossip intervals. */
export function* detectMissingTimer(run: Run, { intervalMs }: GossipSettings): Iterable<Evidence> {
  const until = runEndTime(run)
  if (run.trace.plan.nodes.length < 2) return
  const forwards = run.index.serverMessages.filter(isForward)
  if (until < 5 * intervalMs || hasTimerSends(run)) return
  const sent =
    forwards.length === 0
      ? 'The nodes sent no gossip at all'
      : `The nodes sent ${pluralize(forwards.length, 'message')}, only in response to incoming messages`
  const firstLearns = [...run.index.replicaState.values()].map(({ learned }) => learned.values().next().value)
  // Any timer should have been started by then, and should have spread these values.
  for (const event of [...firstLearns, ...run.trace.events.filter(({ kind }) => kind === 'start')])
    yield cite([event], `No timer sent a message in ${formatTime(until)}. ${sent}.`)
}

export function hasTimerSends(run: Run): boolean {
  return run.index.serverMessages.some(
    (sent) => isForward(sent) && getSendTrigger(run, sent).kind === 'timer',
  )
}
