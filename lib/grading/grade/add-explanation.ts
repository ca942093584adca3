import { readFile } from 'node:fs/promises'
import { getLanguage } from '../../common/language.ts'
import { listStubVersions } from '../../course/track/stubs.ts'
import { createCrashCheck } from '../../report/crash-check.ts'
import { type CheckResult, findLeadingCheck } from '../../report/report.ts'
import { runIdForPlan } from '../../report/run-id.ts'
import { addSlipToReport, mayHaveSlip } from '../../report/slip.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import { Run } from '../../rules/checks/run.ts'
import { getKind } from '../../runtime/kinds/bundle.ts'
import type { RecordedCode } from '../../runtime/program/code-recording.ts'
import type { GradingJob } from './job.ts'
import { amendReport, type GradeResult } from './result.ts'

/** Explains the report's failure from the featured run. */
export async function addExplanation(job: GradingJob, result: GradeResult): Promise<GradeResult> {
  const { report, featuredRun: trace } = result
  const check = findLeadingCheck(report)
  if (trace === undefined) return result
  const failedInOtherRun = check && check.replay !== runIdForPlan(job.task.number, trace.plan)
  const hasNothingToExplain = !check && !mayHaveSlip(report)
  if (failedInOtherRun || hasNothingToExplain) return result
  // The index of a run can take twice the memory of its trace, so both functions share one.
  const run = new Run(trace)
  const explained = await (check ? explainCheck(job, result, check, run) : explainCrash(job, result, run))
  return mayHaveSlip(report) ? addMessageSlip(job, explained, check, run) : explained
}

/** If the line that threw can't be recorded, the report's code frame says more than an explanation would. */
async function explainCrash(job: GradingJob, result: GradeResult, run: Run): Promise<GradeResult> {
  const crash = run.trace.end.kind === 'threw' && createCrashCheck(result.report, run.trace)
  const explained = crash ? await explainCheck(job, result, crash, run) : result
  const { explanation } = explained.report
  return explanation?.events[explanation.opensOn]?.calls ? explained : result
}

/** Repeats the run with instrumentation, to get the code. */
async function explainCheck(
  { sandbox, task }: GradingJob,
  result: GradeResult,
  check: CheckResult,
  run: Run,
) {
  const { report, bundle } = result
  const { explainFailure, getRecordingLimit } = await import('../../analysis/explain/explain.ts')
  let recording: RecordedCode | undefined
  if (bundle && sandbox.record) {
    const { recordCode } = await import('../../runtime/sandbox/record-code.ts')
    const recorded = await recordCode(sandbox, bundle, run.trace, {
      auditsWrites: true,
      ...getRecordingLimit(check),
      stubs: listStubVersions(task, getLanguage(bundle.file)),
    })
    if (recorded.kind === 'recorded') recording = recorded
  }
  const diagnosis = report.mistakes.find((mistake) => (mistake.check ?? crashCheckId) === check.id)
  const explanation = explainFailure(check, run, { recording, diagnosis })
  // An event's later calls point at other possible causes, and would bury the note about this one.
  if (report.notes?.some(({ id }) => id === 'shared-globals'))
    for (const event of explanation.events) event.calls &&= event.calls.slice(0, 1)
  return amendReport(result, { explanation, ...(explanation.isBlocked && { mistakes: [] }) })
}

/** Names a stray message. Unlike `explainCheck`, this covers fatal errors and real processes. */
async function addMessageSlip(
  { file }: GradingJob,
  result: GradeResult,
  check: CheckResult | undefined,
  run: Run,
) {
  const { findMessageSlip } = await import('../../analysis/explain/stray-messages.ts')
  const bundled = result.bundle ? [...getKind(result.bundle).listSources(result.bundle).values()] : []
  const isUnbundledSource = bundled.length === 0 && /\.(go|py|rb|[cm]?[jt]s)$/i.test(file)
  const sources = isUnbundledSource ? [await readFile(file, 'utf8').catch(() => '')] : bundled
  return { ...result, report: addSlipToReport(result.report, findMessageSlip(run, check, sources)) }
}
