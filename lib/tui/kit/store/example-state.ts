import type { History } from '../../../analysis/history/history.ts'
import type { Baseline } from '../../../demos/table-run.ts'
import { listCaptions } from '../../../render/pictures/history/captions.ts'
import { createSlideshow, type Playback } from '../../../render/viewer/playback.ts'
import { buildTimeline } from '../../../render/viewer/timeline.ts'
import { createViewer, type RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { AppAction } from './reduce.ts'
import type { LoadedTable } from './services.ts'
import type { AppState } from './state.ts'
import { type AppStore, createEffect, formatError } from './store.ts'

/** A task's example, as the table screen and a pass's Table tab play it. */
export type ExampleState = {
  result: ({ kind: 'loaded' } & LoadedTable) | { kind: 'error'; message: string } | undefined
  /** Undefined unless the program finished the example. */
  playback: TablePlayback | undefined
  /** The earlier design's metrics, once they've been measured. */
  earlier?: string[] | undefined
}

/** Each row is a slide, and the ending follows the last row. */
export type TablePlayback = Playback & {
  table: History
  /** The Network tab's selection. `getViewer` adds the clock. */
  viewer: RunViewerState
}

/** The time to read a row's cells, and each of its captions. */
const cellsMs = 600
const captionMs = 500

/** Starts to play a run from its first row. */
export function playExample(loaded: LoadedTable): ExampleState {
  const { run } = loaded
  const result = { kind: 'loaded', ...loaded } as const
  if (run.kind !== 'finished') return { result, playback: undefined }
  const viewer = createViewer(run.network.trace, undefined)
  const rowsMs = run.table.rows.map((row) => cellsMs + captionMs * listCaptions(row, run.table).length)
  return { result, playback: { ...createSlideshow(rowsMs), isPlaying: true, table: run.table, viewer } }
}

/** The earlier design runs once the first row has been shown, so that it doesn't delay that row. */
export function createEarlierDesignLoader(
  { services, dispatch, getState, notify }: AppStore,
  findExample: (state: AppState) => ExampleState | undefined,
  show: (measured: { earlier: string[] }) => AppAction,
) {
  function findDueBaseline(): Baseline | undefined {
    const { result, playback, earlier } = findExample(getState()) ?? {}
    if (result?.kind !== 'loaded' || result.run.kind !== 'finished' || earlier !== undefined) return undefined
    return getState().isScreenReader || (playback?.at ?? 0) >= 1 ? result.run.comparison.baseline : undefined
  }
  return createEffect(findDueBaseline, async (baseline, signal) => {
    try {
      const earlier = await services.measureEarlierDesign(baseline, signal)
      if (!signal.aborted) dispatch(show({ earlier }))
    } catch (error) {
      if (!signal.aborted) notify(formatError(error))
    }
  })
}

/** The run at the table's position. The clock keeps moving between rows, because one row can span many events. */
export function getViewer({ table, viewer, at: position, isPlaying }: TablePlayback): RunViewerState {
  const times = table.rows.map(({ at }) => at)
  const from = times[Math.floor(position)] ?? times.at(-1) ?? 0
  const to = times[Math.ceil(position)] ?? from
  return { ...viewer, isPlaying, timeline: buildTimeline(times), at: from + (to - from) * (position % 1) }
}

/** The last row that the table has revealed. */
export const getCurrentRow = ({ table: { rows }, at }: TablePlayback) => rows[Math.floor(at)] ?? rows.at(-1)
