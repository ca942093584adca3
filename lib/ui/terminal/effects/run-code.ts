import { findScreen, getRun, showsRun } from '../state/app.ts'
import { type CodeRecordingState, getActiveTab, getReport } from '../state/run.ts'
import { getRecording } from '../state/run-code.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Call after each state change. Records the run on display the first time that it's shown in the Code tab. */
export async function loadCode(services: TuiServices, { dispatch, getState }: AppStore): Promise<void> {
  const run = getRun(getState())
  if (!showsRun(getState()) || !run?.viewer || getActiveTab(run) !== 'Code' || getRecording(run)) return
  const { trace } = run.viewer.network
  const file = getReport(run)?.file ?? findScreen(getState(), 'task')?.file ?? ''
  const source = services.readSource(file)
  dispatch({ kind: 'code-recording', trace, recording: { kind: 'loading', source } })
  const colorSource = async () => {
    const { outlineSource } = await import('../../../runtime/recording/outline-source.ts')
    if (!source || getRun(getState())?.recordings.get(trace)?.kind !== 'loading') return
    dispatch({
      kind: 'code-recording',
      trace,
      recording: { kind: 'loading', source, outline: outlineSource(source) },
    })
  }
  // Recording loads the same parser, and reports its errors.
  colorSource().catch(() => {})
  const recording = await services
    .recordCode(file, trace)
    .catch((error): CodeRecordingState => ({ kind: 'error', message: formatError(error) }))
  // A new grading may have started in the meantime.
  if (getRun(getState())?.recordings.has(trace)) dispatch({ kind: 'code-recording', trace, recording })
}
