import { hasNetworkPicture } from '../../../render/pictures/network/picture.ts'
import { type PlaybackAction, reducePlayback } from '../../../render/viewer/playback.ts'
import { reduceViewer } from '../../../render/viewer/viewer-actions.ts'
import type { SavedResult } from '../../../submission/load-runs.ts'
import { type ExampleState, playExample, type TablePlayback } from '../../kit/store/example-state.ts'
import type { LoadedTable, TableRequest } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'
import { getOpenAnswer } from '../task/state.ts'

export type TableState = ExampleState & {
  request: TableRequest
  /** Set until `request` has run. Meanwhile, `result` is about the program before the save. */
  isDue: boolean
  /** The last grading of the program on display, if it failed. */
  failure: SavedResult | undefined
  tab: 'Table' | 'Network'
}

type TableAction = PlaybackAction | { kind: 'node' | 'value'; by: 1 | -1 }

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

export function showTableRun(table: TableState, loaded: LoadedTable): TableState {
  return { ...table, isDue: false, earlier: undefined, ...playExample(loaded) }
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
