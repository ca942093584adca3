import { explainFailure } from '../../../analysis/explain/explain.ts'
import { crashCheckId } from '../../../render/wording/crash-check.ts'
import type { Explanation } from '../../../report/explanation.ts'
import { type CheckResult, findLeadingCheck } from '../../../report/report.ts'
import type { CodeRecording } from '../../../runtime/program/code-recording.ts'
import { toRun } from '../../kit/panes/to-run.ts'
import { getDiagnosis } from './failures.ts'
import { getReport, isProblemRun, type RunState, type WhyState } from './state.ts'

export type WhyAction =
  | { kind: 'why-select'; by: number }
  | { kind: 'why-recorded'; check: CheckResult; recording: CodeRecording | undefined }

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
  if (action.kind === 'why-select') {
    const selected = Math.max(0, Math.min(why.explanation.events.length - 1, why.selected + action.by))
    return { ...run, isPinned: true, why: { ...why, selected } }
  }
  const { check, recording } = action
  if (check !== why.check) return run
  if (recording?.kind !== 'recorded') return { ...run, why: { ...why, isComplete: true } }
  const explanation = explainFailure(check, toRun(viewer), { recording, diagnosis: why.diagnosis })
  return { ...run, why: { ...why, explanation, selected: keepSelection(why, explanation), isComplete: true } }
}

/** The code adds events, and may suggest a better one to open on. An event that the learner chose stays selected. */
function keepSelection({ explanation, selected }: WhyState, { events, opensOn }: Explanation): number {
  const chosen = selected === explanation.opensOn ? undefined : explanation.events[selected]
  const isAlike = ({ at, kind, eventId }: Explanation['events'][number]) =>
    at === chosen?.at && kind === chosen.kind && eventId === chosen.eventId
  // Notes have no event ID, so only their order tells simultaneous ones apart.
  const match = events.filter(isAlike)[explanation.events.slice(0, selected).filter(isAlike).length]
  return match ? events.indexOf(match) : opensOn
}
