import type { TrackEntry } from '../../../render/print/track-text.ts'
import type { TuiServices } from '../../kit/store/services.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import type { LastResult } from './last-result.ts'
import { getSelectedEntry, trackSlot } from './state.ts'

/** Every grading replaces the entries, so the result is loaded again then. */
export function createLastResultLoader({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => {
      const track = trackSlot.find(getState())
      return track && trackSlot.isOnTop(getState()) && getSelectedEntry(track)
    },
    (entry) => dispatch(trackSlot.set({ lastResult: readLastResult(entry, services) })),
  )
}

function readLastResult({ task, status }: TrackEntry, services: TuiServices): LastResult {
  try {
    // A task may have been passed in another language, or before a reset.
    if (!services.isStarted(task)) return { kind: status === 'new' ? 'not-started' : 'stub' }
    const report = services.lastResult(task)?.report
    return report && !report.isStub ? { kind: 'graded', report } : { kind: 'not-saved' }
  } catch (error) {
    return { kind: 'error', message: formatError(error) }
  }
}
