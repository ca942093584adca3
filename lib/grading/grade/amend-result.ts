// The stages that add to a report after its verdict is known.

import { findDifferences } from '../challenges/challenge.ts'
import { tryOr } from '../evaluate/evaluate.ts'
import { listFailures } from '../evaluate/select-failure.ts'
import { citeSources } from '../explain/cite-sources.ts'
import { runSearchCheck } from '../explore/search-check.ts'
import { buildDebrief } from '../lesson/build-debrief.ts'
import { runIdForPlan } from '../report/run-id.ts'
import type { GradingJob } from './job.ts'
import type { Judgment } from './judge.ts'
import { amendReport, countStars, type GradeResult } from './result.ts'

/** Adds source lines to the steps of the displayed failure. */
export async function addSourceLines(
  { task, sandbox }: Pick<GradingJob, 'task' | 'sandbox'>,
  result: GradeResult,
  trace = result.featuredRun,
): Promise<GradeResult> {
  const { report, bundle } = result
  if (bundle === undefined || trace === undefined) return result
  return amendReport(result, {
    checks: await citeSources(report.checks, { task: task.number, sandbox, bundle, trace }),
  })
}

/** After a pass, runs the task's schedule search, if it has one. */
export async function addScheduleSearch(job: GradingJob, result: GradeResult): Promise<GradeResult> {
  const { report, bundle, failures } = result
  const search = bundle && report.verdict === 'passed' && (await runSearchCheck(job, bundle))
  if (!search) return result
  const { trace } = search
  const checks = report.checks.map((check) => (check.id === search.result.id ? search.result : check))
  const searched = amendReport(result, { checks, stars: countStars(checks) })
  if (trace === undefined) return searched
  const runs = job.runs.length + 1
  job.onEvent({ kind: 'run', done: runs, runs, trace, outcome: 'holds', failed: [search.result] })
  const failure = { id: runIdForPlan(report.task, trace.plan), trace }
  return addSourceLines(job, { ...searched, failures: [...failures, failure] }, trace)
}

/** Lists the rules that a failing Maelstrom node broke, and that the original challenge doesn't have. */
export function addDifferences(job: GradingJob, judgment: Judgment, result: GradeResult): GradeResult {
  const found = findJobDifferences(job, judgment)
  if (found === undefined) return result
  const {
    challenge: { name, test },
    rules,
  } = found
  const { commandLine } = job
  return amendReport(result, {
    differences: { challenge: name, test, rules, ...(commandLine && { commandLine }), isCorrect: false },
  })
}

/** The task's extra rules may hide a real bug, so a node is called correct only if it passes the challenge's own test. */
export async function testOriginalChallenge(
  job: GradingJob,
  judgment: Judgment,
  result: GradeResult,
): Promise<GradeResult> {
  const {
    bundle,
    report: { verdict, overBudget, differences },
  } = result
  // After a crash, too little of the task has run to call the node correct.
  if (!bundle || !differences || verdict !== 'violated' || overBudget) return result
  if (!findJobDifferences(job, judgment)?.explainsAll) return result
  job.onEvent({ kind: 'stage', stage: 'testing-original' })
  const { passesChallengeTest } = await import('./original-challenge.ts')
  const isCorrect = await passesChallengeTest(job.sandbox, bundle, differences.test)
  return amendReport(result, { differences: { ...differences, isCorrect } })
}

function findJobDifferences({ execution, grader: { challenge } }: GradingJob, judgment: Judgment) {
  if (execution.kind === 'simulated' || challenge === undefined) return undefined
  const found = tryOr(undefined, () => findDifferences(challenge, listFailures(judgment)))
  return found && { ...found, challenge }
}

/** After a pass, measures the program, if the caller asked for a debrief. */
export async function addDebrief(
  job: GradingJob,
  { tally }: Judgment,
  result: GradeResult,
): Promise<GradeResult> {
  const { passed, execution, onEvent } = job
  if (passed === undefined || result.report.verdict !== 'passed') return result
  onEvent({ kind: 'stage', stage: 'debriefing' })
  const gradedRuns = execution.kind === 'real-time' ? undefined : tally.debriefRuns
  return amendReport(result, { debrief: await buildDebrief({ ...job, passed, gradedRuns }) })
}
