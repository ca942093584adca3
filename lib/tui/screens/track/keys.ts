import { type EditableText, emptyText } from '../../kit/keys/edit-text.ts'
import { bind, type Keymap, unavailable } from '../../kit/keys/keymap.ts'
import {
  bindChallengeList,
  bindPlayground,
  bindSelection,
  bindTextField,
  listClosedTaskBindings,
  openCalculator,
  openComparisons,
  openInterview,
  openMistakes,
  rootKeys,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { openLostWrite } from '../lww/keys.ts'
import { fitsMenu, moveToMenu } from './menu.tsx'
import { getSelectedEntry, type TrackState, trackSlot } from './state.ts'

const { send, set } = trackSlot

export function getTrackKeymap(track: TrackState, state: AppState): Keymap {
  const entry = getSelectedEntry(track)
  const task = entry?.task
  const open = bind(
    'open',
    task ? { kind: 'open-task', task } : unavailable('No task is selected.'),
    'Open the task',
    'open',
  )
  const clear = bind('back', set({ searching: false, query: emptyText }), 'Clear the search', 'clear search')
  const selection = bindSelection((by) => send({ kind: 'track-select', by }))
  const search = (query: EditableText) => send({ kind: 'track-search', query })
  if (track.searching) return bindTextField(track.query, search, [open, clear, ...selection])
  const bindings = [
    open,
    ...(track.query.text === '' ? [] : [{ ...clear, label: 'clear' }]),
    ...(task ? listClosedTaskBindings(task, state) : []),
    openInterview,
    openCalculator,
    openLostWrite,
    openMistakes,
    openComparisons,
    bindChallengeList(task),
    ...(task ? [bindPlayground(task)] : []),
    bind('search', search(emptyText), 'Search the tasks', 'search'),
    ...selection,
    ...rootKeys,
  ]
  return { bindings: fitsMenu(state) ? bindings.map(moveToMenu) : bindings }
}
