import type { History } from '../../../analysis/history/history.ts'
import { listCaptions } from '../../../render/pictures/history/captions.ts'
import { hasNetworkPicture } from '../../../render/pictures/network/picture.ts'
import {
  createSlideshow,
  type Playback,
  type PlaybackAction,
  reducePlayback,
} from '../../../render/viewer/playback.ts'
import { buildTimeline } from '../../../render/viewer/timeline.ts'
import { reduceViewer } from '../../../render/viewer/viewer-actions.ts'
import { createViewer, type RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { SavedResult } from '../../../submission/load-runs.ts'
import type { LoadedTable, TableRequest } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'
import { getOpenAnswer } from '../task/state.ts'

export type TableState = {
  request: TableRequest
  /** Set until `request` has run. Meanwhile, `result` is about the program before the save. */
  isDue: boolean
  result: ({ kind: 'loaded' } & LoadedTable) | { kind: 'error'; message: string } | undefined
  /** Undefined unless the program finished the example. */
  playback: TablePlayback | undefined
  /** The earlier design's metrics, once they've been measured. */
  earlier?: string[] | undefined
  /** The last grading of the program on display, if it failed. */
  failure: SavedResult | undefined
  tab: 'Table' | 'Network'
}

/** Each row is a slide, and the ending follows the last row. */
export type TablePlayback = Playback & {
  table: History
  /** The Network tab's selection. `getViewer` adds the clock. */
  viewer: RunViewerState
}

type TableAction = PlaybackAction | { kind: 'node' | 'value'; by: 1 | -1 }

/** The time to read a row's cells, and each of its captions. */
const cellsMs = 600
const captionMs = 500

export const tableSlot = createSlot<TableState, TableAction>('table', ({ playback }, action) => ({
  playback: playback && reduceTable(playback, action),
}))

export function openTable(request: TableRequest): TableState {
  return {
    request,
    isDue: true,
    result: undefined,
    playback: undefined,
    earlier: undefined,
    failure: undefined,
    tab: 'Table',
  }
}

/** Starts to play a run from its first row. */
export function showTableRun(table: TableState, loaded: LoadedTable): TableState {
  const { run } = loaded
  const shown: TableState = { ...table, isDue: false, result: { kind: 'loaded', ...loaded } }
  if (run.kind !== 'finished') return { ...shown, playback: undefined }
  const viewer = createViewer(run.network.trace, undefined)
  const rowsMs = run.table.rows.map((row) => cellsMs + captionMs * listCaptions(row, run.table).length)
  return { ...shown, playback: { ...createSlideshow(rowsMs), isPlaying: true, table: run.table, viewer } }
}

function reduceTable(playback: TablePlayback, action: TableAction): TablePlayback {
  switch (action.kind) {
    case 'node':
    case 'value':
      return { ...playback, viewer: reduceViewer(playback.viewer, action) }
    default:
      return reducePlayback(playback, action)
  }
}

/** The run at the table's position. The clock keeps moving between rows, because one row can span many events. */
export function getViewer({ table, viewer, at: position, isPlaying }: TablePlayback): RunViewerState {
  const times = table.rows.map(({ at }) => at)
  const from = times[Math.floor(position)] ?? times.at(-1) ?? 0
  const to = times[Math.ceil(position)] ?? from
  return { ...viewer, isPlaying, timeline: buildTimeline(times), at: from + (to - from) * (position % 1) }
}

export const hasNetworkTab = ({ playback }: TableState) =>
  playback !== undefined && hasNetworkPicture(playback.viewer)

export const showsNetwork = (table: TableState) => table.tab === 'Network' && hasNetworkTab(table)

/** The program on display, if it's the learner's. */
export function getOwnFile({ result }: TableState): string | undefined {
  return result?.kind === 'loaded' && result.program.kind === 'own' ? result.program.file : undefined
}

/** Whether the table plays the run that the open task's prediction asks about. */
export function showsPrediction(state: AppState): boolean {
  const request = tableSlot.find(state)?.request
  if (!request?.isReference) return false
  return getOpenAnswer(state, { kind: 'table', task: request.task.number }) !== undefined
}
