import { explainFailure } from '../../../analysis/explain/explain.ts'
import type { Explanation } from '../../../report/explanation.ts'
import type { CheckResult, Diagnosis } from '../../../report/report.ts'
import type { Run } from '../../../rules/checks/run.ts'
import type { CodeRecording } from '../../../runtime/program/code-recording.ts'

/** The Why tab of a failed check, or of an attack that met its goal. */
export type WhyState = {
  check: CheckResult
  diagnosis?: Diagnosis | undefined
  explanation: Explanation
  selected: number
  /** Whether the code has the whole screen. */
  isZoomed?: boolean
  /** Whether the instrumented rerun is over, with or without a recording. */
  isComplete: boolean
}

export type WhyAction =
  | { kind: 'why-select'; by: number }
  | { kind: 'why-zoom' }
  | { kind: 'why-recorded'; check: CheckResult; recording: CodeRecording | undefined }

export function applyWhyAction(why: WhyState, action: WhyAction, run: Run): WhyState {
  switch (action.kind) {
    case 'why-select':
      return {
        ...why,
        selected: Math.max(0, Math.min(why.explanation.events.length - 1, why.selected + action.by)),
      }
    case 'why-zoom':
      return { ...why, isZoomed: !why.isZoomed }
    case 'why-recorded': {
      const { check, recording } = action
      if (check !== why.check) return why
      if (recording?.kind !== 'recorded') return { ...why, isComplete: true }
      const explanation = explainFailure(check, run, { recording, diagnosis: why.diagnosis })
      return { ...why, explanation, selected: keepSelection(why, explanation), isComplete: true }
    }
  }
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
