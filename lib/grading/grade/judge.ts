import { listCheckResults } from '../evaluate/check-results.ts'
import { type Selection, selectFailure } from '../evaluate/select-failure.ts'
import type { Tally } from '../evaluate/tally.ts'
import { explainBuildError, explainExit, type FatalError } from '../report/fatal-error.ts'
import type { EarlyVerdict } from '../report/grade-event.ts'
import type { CheckResult } from '../report/report.ts'
import type { GradingJob } from './job.ts'
import { rerunAndEvaluate } from './rerun.ts'
import { runScenarios } from './run-scenarios.ts'

/** The verdict, and the runs that it rests on. */
export type Judgment = Selection & Readonly<{ verdict: EarlyVerdict; fatalError: FatalError | undefined }>

/** Runs the program, selects the failure to show, and announces the verdict. */
export async function judgeRuns(job: GradingJob): Promise<Judgment> {
  const { bundled, rerunPlan, execution, onEvent } = job
  if (bundled.kind === 'built' && rerunPlan)
    onEvent(await rerunAndEvaluate(job, bundled.bundle, execution.adaptPlan(rerunPlan)))
  return judgeTally(job, await runScenarios(job))
}

export async function judgeTally(job: GradingJob, tally: Tally): Promise<Judgment> {
  const { task, bundled, onEvent } = job
  const failure = selectFailure(tally)
  const checks = listCheckResults({ tally, failure }, task.number)
  const isViolated = checks.some(({ status, required }) => status === 'failed' && required)
  const endedRun = tally.fatalRun ?? (isViolated ? undefined : tally.stoppedRun)
  const fatalError =
    bundled.kind === 'built'
      ? await explainExit(endedRun, bundled.bundle, job)
      : explainBuildError(bundled.error, job.file)
  const verdict: EarlyVerdict = {
    ...(job.isStub && { isStub: true }),
    verdict: fatalError?.verdict ?? (isViolated ? 'violated' : 'passed'),
    ...(tally.standing === 'over-budget' && { overBudget: { isCorrect: isFullyChecked(tally, checks) } }),
  }
  onEvent({ kind: 'verdict', ...verdict })
  return { tally, failure, verdict, fatalError }
}

/** Whether every scenario ran and reached its goals, and no required check was skipped. */
function isFullyChecked({ grader, scenarios, missedGoal }: Tally, checks: CheckResult[]): boolean {
  return (
    missedGoal === undefined &&
    grader.scenarios.every(({ name, seeds }) => seeds === 0 || scenarios.includes(name)) &&
    checks.every(({ required, status, notApplicable }) => !required || notApplicable || status !== 'skipped')
  )
}
