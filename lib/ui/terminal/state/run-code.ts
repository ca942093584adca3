import type { CodeLine, CodeRecording } from '../../../runtime/program/code-recording.ts'
import { pluralize } from '../../format/text.ts'
import { buildCodeView, type CodeView } from '../../models/code/code-view.ts'
import { closeCode, openCode } from '../../models/code/opening.ts'
import { type AppState, getRun, showsRun } from './app.ts'
import { type CodeRecordingState, getActiveTab, type RunState } from './run.ts'

export function getRecording({ viewer, recordings }: RunState): CodeRecordingState | undefined {
  return viewer && recordings.get(viewer.network.trace)
}

export function getCodeView(run: RunState | undefined): CodeView | undefined {
  const recording = run && getRecording(run)
  return run?.viewer && recording?.kind === 'recorded' ? buildCodeView(run.viewer, recording) : undefined
}

/** Moves the selection if an action brought a run's code on display, or left the Code tab. */
export function syncCodeTab(before: RunState, after: RunState): RunState {
  const { viewer } = after
  const recording = getRecording(after)
  if (viewer === undefined || recording?.kind !== 'recorded') return after
  const wasShown = getActiveTab(before) === 'Code' && getRecording(before) === recording
  if (getActiveTab(after) !== 'Code') return wasShown ? { ...after, viewer: closeCode(viewer) } : after
  const isSame = wasShown && before.viewer?.network === viewer.network
  return isSame ? after : { ...after, viewer: openCode(viewer, recording) }
}

/** The line under the cursor, if the Code tab is on display. */
export function getCodeLine(state: AppState): CodeLine | undefined {
  const run = getRun(state)
  return showsRun(state) && run && getActiveTab(run) === 'Code' ? getCodeView(run)?.line : undefined
}

/** Why `getCodeView` has nothing to show. */
export function describeMissingCode(run: RunState): string {
  const recording = getRecording(run)
  if (recording?.kind === 'unavailable') return unavailableMessages[recording.reason]
  if (recording?.kind === 'error') return `Recording your code failed. ${recording.message}`
  const events = pluralize(run.viewer?.network.trace.events.length ?? 0, 'event')
  return `Loading: replaying ${events} to mark the lines that ran`
}

const unavailableMessages: Record<Extract<CodeRecording, { kind: 'unavailable' }>['reason'], string> = {
  'unsupported-language':
    'Executed lines and variables are available only for TypeScript and JavaScript programs that run in the simulator. If your program prints anything, a Logs tab shows it.',
  'program-changed':
    'Your program has changed and no longer produces this run. Grade it again to step through the new code.',
  'too-large':
    'This run is too large to record. Type :next run to find a smaller one, or add console.log calls and read the Logs tab.',
  'did-not-finish':
    "This run can't be recorded, because the program ran out of time or memory. If it's stuck in a loop, the Why tab shows where.",
}
