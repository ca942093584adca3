// The observer's reads may set or restart a stdin/stdout node's timers, and it skips the read after some of those. Either can
// make a correct node fail, so a failing run is repeated with `isolatesReads`. That can also change the program's random
// choices, which must not give a real bug a second try.

import type { Run } from '../../rules/checks/run.ts'
import { hasMissedChange } from '../../rules/checks/values/reads.ts'
import { listReadRequests, type Plan } from '../../simulator/trace/plan.ts'
import { hasFailed, isConvergenceRule, type RunEvaluation } from './evaluate.ts'
import { checkFinalReads } from './final-reads.ts'
import { type ProgramUnderTest, runAndCheck, runAndCheckAll } from './run-and-check.ts'
import { planUnobservedRuns } from './unobserved-runs.ts'

/** A run, as a grading or the playground judges it. `lateAt` is the deadline by which its nodes didn't converge, in ms. */
export type Attempt = { run: Run; hasFailed: boolean; lateAt: number | undefined }

const nodeSeeds = [1, 2, 3, 4]

/** Whether the observer's reads set timers in a run that finished, or that had too many timers to finish. */
export function canIsolateReads({ trace: { plan, end } }: Run): boolean {
  const isRelevant =
    end.kind === 'finished' || (end.kind === 'capped' && ['timers', 'events'].includes(end.cap))
  return isRelevant && end.hasReadSetTimer === true && !plan.isolatesReads
}

/** Whether to repeat a run with isolated reads. One that passes with a missed change would show false times, and may miss a star. */
export function needsIsolatedReads(run: Run, hasFailed: boolean): boolean {
  return canIsolateReads(run) && (hasFailed || hasMissedChange(run))
}

/** Returns the attempt to judge the program on. If both fail, that's the repeat, whose failure our reads didn't cause. */
export async function confirmAttempt<Result extends Attempt>(
  first: Result,
  attempt: (plan: Plan) => Promise<Result>,
): Promise<Result> {
  if (!needsIsolatedReads(first.run, first.hasFailed)) return first
  const { plan } = first.run
  const isolated = { ...plan, isolatesReads: true }
  const repeat = await attempt(isolated)
  if (first.run.trace.end.kind !== 'finished') return repeat
  const { end } = repeat.run.trace
  if (end.kind !== 'finished') return first
  if (repeat.hasFailed || !first.hasFailed) return repeat
  if (end.hasChangeInTimerOfRead && (await mayHaveMissedChange(first, attempt))) return repeat
  const fails = async (other: Plan): Promise<boolean> => (await attempt(other)).hasFailed
  return (await isBeyondLuck(plan, isolated, fails)) ? repeat : first
}

/** Whether a skipped read could be the whole failure. It can't, if clients or one more read see the nodes miss their deadline. */
async function mayHaveMissedChange(
  { run, lateAt }: Attempt,
  attempt: (plan: Plan) => Promise<Attempt>,
): Promise<boolean> {
  const { plan } = run
  // After a crash, a task may allow the nodes to differ.
  const mustAgree = plan.expects?.convergeWithinMs !== undefined && run.events('crash').length === 0
  if (mustAgree && checkFinalReads(run).kind === 'fails') return false
  if (lateAt === undefined) return true
  // One request is enough, because the observer reads all keys after it.
  const reads = plan.observe ? listReadRequests(plan.observe).slice(0, 1) : []
  const polls = [...(plan.polls ?? []), { from: lateAt - 0.01, everyMs: plan.until, rounds: [reads] }]
  // Up to that read, this is the same run, so luck plays no part.
  const probe = await attempt({
    ...plan,
    polls,
    until: Math.min(plan.until, lateAt + 1),
    awaitsReplies: false,
  })
  const changes = probe.run.events('learn', 'forget', 'restamp')
  return probe.lateAt !== lateAt && changes.some(({ at }) => at > lateAt - 1 && at <= lateAt)
}

/** Whether, when the nodes make other random choices, `failing` fails at least three times in four, and `holding` never does. */
export async function isBeyondLuck(
  failing: Plan,
  holding: Plan,
  fails: (plan: Plan) => Promise<boolean>,
): Promise<boolean> {
  let passes = 0
  for (const nodeSeed of nodeSeeds) {
    if (!(await fails({ ...failing, nodeSeed }))) passes++
    if (passes > 1 || (await fails({ ...holding, nodeSeed }))) return false
  }
  return true
}

/** `confirmAttempt` with a task's checks. */
export async function confirmWithIsolatedReads(
  subject: ProgramUnderTest,
  evaluation: RunEvaluation,
): Promise<RunEvaluation> {
  const attempt = async (plan: Plan): Promise<Attempt & RunEvaluation> =>
    toAttempt(await runAndCheck(subject, plan))
  const confirmed = await confirmAttempt(toAttempt(evaluation), attempt)
  if (confirmed.hasFailed || confirmed.run === evaluation.run) return confirmed
  // Even isolated reads may have made the nodes converge, instead of only seeing them do so.
  const unobserved = await runAndCheckAll(subject, planUnobservedRuns([confirmed.run]))
  return unobserved.find(hasFailed) ?? confirmed
}

function toAttempt(evaluation: RunEvaluation): Attempt & RunEvaluation {
  const [lateAt] = evaluation.findings.flatMap(({ check, finding }) =>
    isConvergenceRule(check) && finding.kind === 'fails' ? finding.at : [],
  )
  return { ...evaluation, hasFailed: hasFailed(evaluation), lateAt }
}
