import { type CodeRecordingState, getActiveTab, getReport } from '../state/run.ts'
import { getRecording } from '../state/run-code.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Call after each state change. Records the run on display the first time that it's shown in the Code tab. */
export async function loadCode(services: TuiServices, { dispatch, getState }: AppStore): Promise<void> {
  const { screen, run, task } = getState()
  if (screen !== 'run' || !run?.viewer || getActiveTab(run) !== 'Code' || getRecording(run)) return
  const { trace } = run.viewer.network
  dispatch({ kind: 'code-recording', trace, recording: { kind: 'loading' } })
  const recording = await services
    .recordCode(getReport(run)?.file ?? task?.file ?? '', trace)
    .catch((error): CodeRecordingState => ({ kind: 'error', message: formatError(error) }))
  // A new grading may have started in the meantime.
  if (getState().run?.recordings.has(trace)) dispatch({ kind: 'code-recording', trace, recording })
}
