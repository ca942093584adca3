import { formatList, pluralize } from '../../common/format.ts'
import { describeAmount } from '../../course/track/limits.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import { runIdForPlan } from '../../report/run-id.ts'
import { describeStoppedRun } from '../../report/stopped-run.ts'
import { findMissingService } from '../../rules/checks/network/missing-services.ts'
import { isStorm } from '../../rules/checks/network/storms.ts'
import { hashBundle } from '../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import { describeServiceCall } from '../../simulator/protocol/forbidden-sends.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { listCheckResults } from '../evaluate/check-results.ts'
import { diagnoseSelection, getCounterexample } from '../evaluate/select-failure.ts'
import type { GradingJob } from './job.ts'
import type { Judgment } from './verdict.ts'

export type GradeResult = {
  report: Report
  /** The run to display: the smallest counterexample, or a run of the featured scenario. */
  featuredRun?: Trace | undefined
  /** The counterexamples of the failed checks, with their replay IDs. */
  failures: { id: string; trace: Trace }[]
  /** The program that was graded, if it built. */
  bundle?: Bundle | undefined
}

/** The report stage. Later stages may add to the report, but never change its verdict. */
export function buildGradeResult(job: GradingJob, judgment: Judgment): GradeResult {
  const { task, file, bundled } = job
  const { tally, failure, verdict, fatalError } = judgment
  const { featured } = tally
  const checks = listCheckResults(judgment, task.number)
  const diagnosis = judgment.dataDiagnosis ?? diagnoseSelection(judgment)
  const notes = listNotes(job, judgment)
  const originalExercise = suggestOriginalExercise(job, judgment)
  const report: Report = {
    task: task.number,
    slug: task.slug,
    file,
    ...(job.language && { language: job.language }),
    programHash: hashBundle(bundled),
    ...verdict,
    fatalError: '',
    ...fatalError,
    stars: verdict.verdict === 'passed' ? countStars(checks) : 0,
    durationMs: 0,
    checks,
    mistakes: diagnosis ? [diagnosis] : [],
    ...(originalExercise && { originalExercise }),
    ...(notes.length > 0 && { notes }),
    metrics: featured?.metrics ?? {},
    ...(featured && { measured: { scenario: featured.trace.plan.scenario, seed: featured.trace.plan.seed } }),
  }
  const counterexamples = tally.grader.checks.flatMap((check) => getCounterexample(judgment, check) ?? [])
  const byId = new Map(counterexamples.map(({ run }) => [runIdForPlan(task.number, run.plan), run.trace]))
  return {
    report,
    featuredRun:
      tally.fatalRun?.trace ??
      failure?.failingRun.run.trace ??
      tally.stoppedRun?.trace ??
      featured?.trace ??
      tally.lastTrace,
    failures: [...byId].map(([id, trace]) => ({ id, trace })),
    bundle: bundled.kind === 'built' ? bundled.bundle : undefined,
  }
}

export function amendReport(result: GradeResult, fields: Partial<Report>): GradeResult {
  return { ...result, report: { ...result.report, ...fields } }
}

/** A stdin/stdout node that fails may have been written for the exercise, which has fewer rules. */
function suggestOriginalExercise({ execution, grader }: GradingJob, { verdict, fatalError }: Judgment) {
  if (!execution.usesStdio) return undefined
  // Neither depends on the task's rules.
  if (fatalError?.isUnsupported || fatalError?.dataRace) return undefined
  const hasFailedRun = !['passed', 'inconclusive', 'build-error'].includes(verdict.verdict)
  return hasFailedRun ? grader.original : undefined
}

function countStars(checks: CheckResult[]): number {
  return checks.filter(({ required, status }) => !required && status === 'passed').length
}

/** The last stage: sets the duration, and announces the report. */
export function finishGrading({ now, startedAt, onEvent }: GradingJob, graded: GradeResult): GradeResult {
  const result = amendReport(graded, { durationMs: Math.round(now() - startedAt) })
  onEvent({ kind: 'done', report: result.report, featuredRun: result.featuredRun })
  return result
}

function listNotes(
  { task, runs, omittedRuns, unreachedLimits }: GradingJob,
  { tally, failure, fatalError, needsSharedGlobals }: Judgment,
): NonNullable<Report['notes']> {
  const { standing, endlessRetries, replyLoop, stoppedRun, unfinished } = tally
  const notes: Report['notes'] = []
  if (needsSharedGlobals)
    notes.push({
      id: 'shared-globals',
      message:
        'This failure goes away if the nodes share their globals, but real nodes share no memory. ' +
        'Each node has its own globals and built-ins, and loses them when it restarts. Send the state in messages.',
    })
  const failingRun = tally.fatalRun ?? failure?.failingRun.run
  const serviceCall = failingRun && findMissingService(failingRun)
  if (serviceCall)
    notes.push({
      id: 'missing-service',
      message:
        `${serviceCall.src} ${describeServiceCall(serviceCall.body.type, serviceCall.dest)}. ` +
        'Keep the state on the nodes, and replicate it in messages between them.',
    })
  if (endlessRetries && standing !== 'incorrect')
    notes.push({ id: 'endless-retries', message: endlessRetries })
  if (replyLoop) notes.push({ id: 'reply-loop', message: replyLoop })
  if (stoppedRun && !fatalError && !isStorm(stoppedRun))
    notes.push({ id: 'stopped-run', message: describeStoppedRun(stoppedRun) })
  const others = unfinished.filter(({ plan }) => plan !== stoppedRun?.plan)
  const describe = (isAbandoned: boolean, noun: string) => {
    const scenarios = others.flatMap(({ plan, end }) =>
      (end === 'abandoned') === isAbandoned ? plan.scenario : [],
    )
    if (scenarios.length === 0) return false
    const names = formatList([...new Set(scenarios)])
    return `${pluralize(scenarios.length, noun)} (${names})`
  }
  const stopped = describe(false, 'other run')
  const abandoned = describe(true, 'heavy run')
  const skipReason =
    standing === 'inconclusive' ? "an earlier run hadn't finished" : 'the program had already failed'
  const sentences = [
    stopped && `${stopped} also hit a limit.`,
    abandoned && `Grading skipped ${abandoned}, because ${skipReason}.`,
  ]
  if (others.length > 0) notes.push({ id: 'skipped-runs', message: sentences.filter(Boolean).join(' ') })
  const unfair = tally.unfairPlans.map((plan) => runIdForPlan(task.number, plan))
  if (unfair.length > 0)
    notes.push({
      id: 'unfair-runs',
      message:
        `Grading ignored ${pluralize(unfair.length, 'generated run')} ` +
        `that our solution fails too (${formatList(unfair)}).`,
    })
  const generated = runs.filter(({ scenario }) => scenario.faultModel !== undefined).length
  const usualCount = generated + omittedRuns
  if (omittedRuns > 0 && standing === 'holds')
    notes.push({
      id: 'fewer-runs',
      message:
        `Go is slower to simulate, so this grading had ${generated} of the usual ${usualCount} generated runs. ` +
        `\`npx workbench fuzz ${task.number}\` runs more.`,
    })
  if (unreachedLimits.length > 0 && standing === 'holds') {
    const amounts = [...new Set(unreachedLimits.map(describeAmount))].join(', or ')
    notes.push({ id: 'unreached-limits', message: `This kind of program isn't tested with ${amounts}.` })
  }
  return notes
}
