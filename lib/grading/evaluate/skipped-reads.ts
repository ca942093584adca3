// The observer skips the read after some timers that its own reads set, or the two would alternate forever. If such a timer
// changes a stdin/stdout node's state, the trace misses that change, and a check may blame a correct node. So a failing run
// is repeated with more reads. Those can also change a program's random choices, which must not give a real bug a second try.

import type { Run } from '../../rules/checks/run.ts'
import { listReadRequests, type Plan } from '../../simulator/trace/plan.ts'
import { hasFailed, isConvergenceRule, type RunEvaluation } from './evaluate.ts'
import { checkFinalReads } from './final-reads.ts'
import { type ProgramUnderTest, runAndCheck, runAndCheckAll } from './run-and-check.ts'
import { planUnobservedRuns } from './unobserved-runs.ts'

/** Whether a read was skipped that a repeat of the run might make. */
export function canReadMore({ trace: { plan, end } }: Run): boolean {
  return end.kind === 'finished' && end.hasSkippedRead === true && !plan.readsMore
}

/** Whether the run failed, and a skipped read could be why. It can't be, if clients saw the nodes miss their deadline. */
export function mayHaveMissedChange(evaluation: RunEvaluation): boolean {
  const { run } = evaluation
  if (!hasFailed(evaluation) || !canReadMore(run)) return false
  // After a crash, a task may allow the nodes to differ.
  const mustAgree = run.plan.expects?.convergeWithinMs !== undefined && run.events('crash').length === 0
  return !(mustAgree && checkFinalReads(run).kind === 'fails')
}

/** Whether a timer that a read had set changed a node's state. If none does, a skipped read hides nothing. */
function hasChangeInTimerOfRead({ trace: { end } }: Run): boolean {
  return end.kind === 'finished' && end.hasChangeInTimerOfRead === true
}

/**
 * The same run up to the time `at`, in ms, except that a poll reaches every node just before then. One request is enough,
 * because the observer reads all keys after it.
 */
export function endWithRead(plan: Plan, at: number): Plan {
  const reads = plan.observe ? listReadRequests(plan.observe).slice(0, 1) : []
  const poll = { from: at - 0.01, everyMs: 1, rounds: [reads] }
  return { ...plan, polls: [...(plan.polls ?? []), poll], until: at, awaitsReplies: false }
}

/** Whether the nodes failed to converge, and reading them at that moment finds nothing that the trace had missed. */
async function confirmsLateness(
  subject: ProgramUnderTest,
  { run, findings }: RunEvaluation,
): Promise<boolean> {
  const [late] = findings.flatMap(({ check, finding }) =>
    isConvergenceRule(check) && finding.kind === 'fails' ? finding : [],
  )
  if (late === undefined) return false
  const unchecked = { ...subject, grader: { ...subject.grader, checks: [] } }
  const probe = await runAndCheck(unchecked, endWithRead(run.plan, late.at))
  const isInLastMs = ({ at }: { at: number }) => at > late.at - 1
  return !probe.run.events('learn', 'forget', 'restamp').some(isInLastMs)
}

/** If a skipped read could explain a failure, repeats the run with more reads. Returns the run to judge the program on. */
export async function confirmWithMoreReads(
  subject: ProgramUnderTest,
  evaluation: RunEvaluation,
): Promise<RunEvaluation> {
  if (!mayHaveMissedChange(evaluation) || (await confirmsLateness(subject, evaluation))) return evaluation
  const repeated = await runAndCheck(subject, { ...evaluation.run.plan, readsMore: true })
  if (hasFailed(repeated) || !hasChangeInTimerOfRead(repeated.run)) return evaluation
  // The extra reads may have made the nodes converge, instead of only seeing them do so.
  const unobserved = await runAndCheckAll(subject, planUnobservedRuns([repeated.run]))
  return unobserved.find(hasFailed) ?? repeated
}
