import { hasRealmMark, markRealms, type RealmMark } from '../../runtime/program/global-state.ts'
import { listReadRequests, type Plan } from '../../simulator/trace/plan.ts'
import { runAndCheck } from '../evaluate/run-and-check.ts'
import type { GradingJob } from './job.ts'
import type { Judgment } from './verdict.ts'

/** Whether the featured failure goes away if all the nodes have the same globals. */
export async function needsSharedGlobals(job: GradingJob, { tally, failure }: Judgment): Promise<boolean> {
  if (job.bundled.kind !== 'built') return false
  const { bundle } = job.bundled
  // A Node.js program runs in sloppy mode, where any assignment can create a global.
  if (!hasRealmMark(bundle.code, 'separate') && bundle.kind !== 'node-js') return false
  const violation = !tally.fatalRun && failure?.kind === 'violation' ? failure : undefined
  const failed = tally.fatalRun ?? violation?.failingRun.run
  // A run that hung or hit a limit would take too long to repeat.
  if (failed === undefined || !['finished', 'threw'].includes(failed.trace.end.kind)) return false
  const plan = addReads(failed.plan)
  const grader = { ...job.grader, checks: violation ? [violation.check] : [] }
  async function passesWith(mark: RealmMark): Promise<boolean> {
    const program = { ...bundle, code: markRealms(bundle.code, mark) }
    const { run, findings } = await runAndCheck({ ...job, program, grader }, plan)
    const hasHeld = violation === undefined || findings.some(({ finding }) => finding.kind === 'holds')
    return run.trace.end.kind === 'finished' && hasHeld
  }
  return (await passesWith('shared')) && !(await passesWith('separate'))
}

/** Without requests, the observer wouldn't read a node that has had no reason to change. */
function addReads(plan: Plan): Plan {
  if (plan.observe === undefined) return plan
  const rounds = [listReadRequests(plan.observe).slice(0, 1)]
  return { ...plan, polls: [...(plan.polls ?? []), { from: 0, everyMs: 500, rounds }] }
}
