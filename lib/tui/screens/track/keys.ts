import { bind, type KeyBinding, type Keymap, unavailable, unless } from '../../kit/keys/keymap.ts'
import {
  bindChallengeList,
  bindPlayground,
  bindSelection,
  bindTable,
  editDescription,
  openCalculator,
  openComparisons,
  openInterview,
  rootKeys,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { openLostWrite } from '../lww/keys.ts'
import { getSelectedEntry, type TrackState, trackSlot } from './state.ts'

const { send } = trackSlot

export function getTrackKeymap(track: TrackState, state: AppState): Keymap {
  const entry = getSelectedEntry(track)
  const task = entry?.task
  const ifSelected = (create: (selected: NonNullable<typeof task>) => KeyBinding) =>
    task ? [create(task)] : []
  const open = bind(
    'open',
    task ? { kind: 'open-task', task } : unavailable('No task is selected.'),
    'Open the task',
    'open',
  )
  const clear = bind('back', send({ kind: 'track-search-end' }), 'Clear the search', 'clear search')
  const selection = bindSelection((by) => send({ kind: 'track-select', by }))
  if (track.searching)
    return {
      bindings: [
        open,
        clear,
        ...selection,
        bind('erase', send({ kind: 'track-search-erase' }), 'Delete the last character'),
      ],
      typed: (text) => send({ kind: 'track-search-type', text }),
    }
  return {
    bindings: [
      open,
      ...ifSelected(bindTable),
      // The footer drops keys from its end, so these come before the keys that a task's own screen offers too.
      openInterview,
      openCalculator,
      bindChallengeList(task),
      openComparisons,
      openLostWrite,
      ...ifSelected(bindPlayground),
      ...ifSelected((selected) =>
        unless(
          state.editorError,
          bind('edit', { kind: 'edit-task', task: selected }, editDescription, 'edit'),
        ),
      ),
      bind('search', send({ kind: 'track-search' }), 'Search the tasks', 'search'),
      unless(track.query === '' && 'There is no search to clear.', { ...clear, label: 'clear' }),
      ...selection,
      ...rootKeys,
    ],
  }
}
