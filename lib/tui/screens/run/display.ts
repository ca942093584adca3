import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { Report } from '../../../report/report.ts'
import type { Debrief } from '../../../rules/grader/lesson.ts'
import { type ExampleState, getViewer } from '../../kit/store/example-state.ts'
import { showsGrading } from './preview.ts'
import { getActiveTab, getReport, type RunState } from './state.ts'

/** What the screen shows. It's derived, because a run keeps its position while another one is on display. */
type RunDisplay =
  /** The checklist, and the preview if there is one. */
  | { kind: 'grading' }
  | { kind: 'debrief'; report: Report; debrief: Debrief }
  | { kind: 'example'; example: ExampleState }
  | { kind: 'viewer'; viewer: RunViewerState }
  /** A result without a run, such as a build error. */
  | { kind: 'no-run' }

export function getDisplay(run: RunState): RunDisplay {
  if (showsGrading(run)) return { kind: 'grading' }
  const { example, viewer } = run
  const tab = getActiveTab(run)
  const report = getReport(run)
  if (tab === 'Debrief' && report?.debrief) return { kind: 'debrief', report, debrief: report.debrief }
  if (tab === 'Table' && run.tableSource === 'example' && example) return { kind: 'example', example }
  return viewer ? { kind: 'viewer', viewer } : { kind: 'no-run' }
}

export function getShownExample(run: RunState | undefined): ExampleState | undefined {
  const display = run && getDisplay(run)
  return display?.kind === 'example' ? display.example : undefined
}

/** The run and the time that the playground opens on. */
export function getCurrentViewer(run: RunState): RunViewerState | undefined {
  const playback = getShownExample(run)?.playback
  return playback ? getViewer(playback) : run.viewer
}
