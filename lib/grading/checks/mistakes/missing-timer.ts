import { isForward } from '../../../simulator/trace/trace-index.ts'
import { cite, type Evidence } from '../evidence.ts'
import { formatTime, pluralize } from '../format.ts'
import { getSendTrigger } from '../rounds/triggers.ts'
import type { Run } from '../run.ts'
import type { Mistake } from './mistake.ts'

/** Detects a cluster in which no timer sent a message over at least five gossip intervals. */
export function* detectMissingTimer(
  run: Run,
  { intervalMs }: { fanout: number; intervalMs: number },
): Iterable<Evidence> {
  const until = run.endsAt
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

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No periodic gossip',
  cause:
    "The node's timer is never started, or its callback sends nothing. A peer that misses a message may never get the value.",
  fix: 'When the node starts, call node.every(200, round), and send your state to some peers in each round.',
  exampleTask: '2.3',
  evidence: (run) => detectMissingTimer(run, { fanout: 1, intervalMs: 1000 }),
  isRefutedBy: hasTimerSends,
}
