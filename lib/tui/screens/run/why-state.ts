import { explainFailure } from '../../../analysis/explain/explain.ts'
import { type RunViewerState, updateExplanation } from '../../../render/viewer/viewer-state.ts'
import { findLeadingCheck } from '../../../report/report.ts'
import { crashCheckId } from '../../../rules/checks/crash-steps.ts'
import { toRun } from '../../kit/panes/to-run.ts'
import { applyWhyAction, type WhyAction, type WhyState } from '../../kit/store/why-state.ts'
import { getDiagnosis } from './failures.ts'
import { getReport, isProblemRun, type RunState } from './state.ts'

/** Keeps `why` about the failure on display. The report has its own failure's explanation, and any other is built at once. */
export function syncWhy(run: RunState): RunState {
  const { viewer, why } = run
  const check = viewer?.focus?.check
  const report = getReport(run)
  const isReportedCrash =
    report && check?.id === crashCheckId && viewer?.network.trace === run.smallest?.trace
  // A fatal error without an explanation has a code frame instead.
  if (viewer === undefined || check === undefined || (isReportedCrash && !report.explanation))
    return why ? { ...run, why: undefined } : run
  const diagnosis = getDiagnosis(run)
  if (why?.check === check && why.diagnosis === diagnosis) return showWhy(run, viewer, why)
  const reported =
    report && (isReportedCrash || findLeadingCheck(report) === check) ? report.explanation : undefined
  const explanation = reported ?? explainFailure(check, toRun(viewer), { diagnosis })
  // The problem's program may be our solution, whose code would spoil a task.
  const isComplete = reported !== undefined || isProblemRun(run)
  return showWhy(run, viewer, { check, diagnosis, explanation, selected: explanation.opensOn, isComplete })
}

/** Every tab draws the same explanation. */
function showWhy(run: RunState, viewer: RunViewerState, why: WhyState): RunState {
  const updated = updateExplanation(viewer, why.explanation)
  return why === run.why && updated === viewer ? run : { ...run, why, viewer: updated }
}

export function reduceWhy(run: RunState, action: WhyAction): RunState {
  const { why, viewer } = run
  if (why === undefined || viewer === undefined) return run
  const isPinned = run.isPinned || action.kind !== 'why-recorded'
  return { ...run, isPinned, why: applyWhyAction(why, action, toRun(viewer)) }
}
