import { explainFailure } from '../../../analysis/explain/explain.ts'
import { crashCheckId } from '../../../render/wording/crash-check.ts'
import { findLeadingCheck } from '../../../report/report.ts'
import { toRun } from '../../kit/panes/to-run.ts'
import { applyWhyAction, type WhyAction } from '../../kit/store/why-state.ts'
import { getDiagnosis } from './failures.ts'
import { getReport, isProblemRun, type RunState } from './state.ts'

/** Keeps `why` about the failure on display. The report has its own failure's explanation, and any other is built at once. */
export function syncWhy(run: RunState): RunState {
  const { viewer, why } = run
  const check = viewer?.focus?.check
  if (viewer === undefined || check === undefined || check.id === crashCheckId)
    return why ? { ...run, why: undefined } : run
  const diagnosis = getDiagnosis(run)
  if (why?.check === check && why.diagnosis === diagnosis) return run
  const report = getReport(run)
  const reported = report && findLeadingCheck(report) === check ? report.explanation : undefined
  const explanation = reported ?? explainFailure(check, toRun(viewer), { diagnosis })
  // The problem's program may be our solution, whose code would spoil a task.
  const isComplete = reported !== undefined || isProblemRun(run)
  return { ...run, why: { check, diagnosis, explanation, selected: explanation.opensOn, isComplete } }
}

export function reduceWhy(run: RunState, action: WhyAction): RunState {
  const { why, viewer } = run
  if (why === undefined || viewer === undefined) return run
  const isPinned = run.isPinned || action.kind !== 'why-recorded'
  return { ...run, isPinned, why: applyWhyAction(why, action, toRun(viewer)) }
}
