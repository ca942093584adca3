import type { ExampleTable } from '../../../analysis/example/table.ts'
import { listCaptions } from '../../../render/pictures/example/captions.ts'
import { hasNetworkPicture } from '../../../render/pictures/network/picture.ts'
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

export type TablePlayback = {
  table: ExampleTable
  /** The Network tab's selection. `getViewer` adds the clock. */
  viewer: RunViewerState
  /** The index of the newest visible row, plus the elapsed fraction of its time. The ending follows the last row. */
  position: number
  isPlaying: boolean
  /** Real time of the last tick, in ms. */
  now: number
}

type PlaybackAction =
  | { kind: 'tick'; now: number }
  | { kind: 'play' }
  | { kind: 'step'; by: number }
  | { kind: 'node' | 'value'; by: 1 | -1 }

/** The time to read a row's cells, and each of its captions. */
const cellsMs = 600
const captionMs = 500
/** Keeps playback from jumping after a pause or a stall. */
const maxTickMs = 200

export const tableSlot = createSlot<TableState, PlaybackAction>('table', ({ playback }, action) => ({
  playback: playback && reducePlayback(playback, action),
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
  return { ...shown, playback: { table: run.table, viewer, position: 0, isPlaying: true, now: 0 } }
}

function reducePlayback(playback: TablePlayback, action: PlaybackAction): TablePlayback {
  const { table, position, isPlaying } = playback
  const end = table.rows.length
  const index = Math.floor(position)
  switch (action.kind) {
    case 'tick': {
      const row = table.rows[index]
      const rowMs = cellsMs + captionMs * (row ? listCaptions(row, table).length : 0)
      const elapsedMs = Math.min(action.now - playback.now, maxTickMs)
      const next = Math.min(end, position + elapsedMs / rowMs)
      return { ...playback, now: action.now, position: next, isPlaying: next < end }
    }
    case 'play':
      return { ...playback, isPlaying: !isPlaying, position: position === end ? 0 : position }
    case 'step':
      return { ...playback, isPlaying: false, position: Math.max(0, Math.min(end, index + action.by)) }
    case 'node':
    case 'value':
      return { ...playback, viewer: reduceViewer(playback.viewer, action) }
  }
}

/** The run at the table's position. The clock keeps moving between rows, because one row can span many events. */
export function getViewer({ table, viewer, position, isPlaying }: TablePlayback): RunViewerState {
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
