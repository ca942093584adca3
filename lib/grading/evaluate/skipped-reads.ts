// The observer skips the read after some timers that its own reads set, or the two would alternate forever. If such a timer
// changes a stdin/stdout node's state, the trace misses that change, and a check may blame a correct node.

import type { Run } from '../../rules/checks/run.ts'
import { hasFailed, type RunEvaluation } from './evaluate.ts'
import { type ProgramUnderTest, runAndCheck, runAndCheckAll } from './run-and-check.ts'
import { planUnobservedRuns } from './unobserved-runs.ts'

/** Whether a read was skipped that a repeat of the run might make. */
export function canReadMore({ trace: { plan, end } }: Run): boolean {
  return end.kind === 'finished' && end.hasSkippedRead === true && !plan.readsMore
}

/**
 * Whether a timer that a read had set changed a node's state. If none does, a skipped read hides nothing, and a repeat that
 * passes was only lucky: more reads can also change a program's random choices.
 */
export function hasChangeInTimerOfRead({ trace: { end } }: Run): boolean {
  return end.kind === 'finished' && end.hasChangeInTimerOfRead === true
}

/** If a read was skipped in a failing run, repeats it with more reads. Returns the run to judge the program on. */
export async function confirmWithMoreReads(
  subject: ProgramUnderTest,
  evaluation: RunEvaluation,
): Promise<RunEvaluation> {
  if (!hasFailed(evaluation) || !canReadMore(evaluation.run)) return evaluation
  const repeated = await runAndCheck(subject, { ...evaluation.run.plan, readsMore: true })
  if (hasFailed(repeated) || !hasChangeInTimerOfRead(repeated.run)) return evaluation
  // The extra reads may have made the nodes converge, instead of only seeing them do so.
  const unobserved = await runAndCheckAll(subject, planUnobservedRuns([repeated.run]))
  return unobserved.find(hasFailed) ?? repeated
}
