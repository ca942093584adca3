import {
  bind,
  type Intent,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
} from '../../kit/keys/keymap.ts'
import { appKeys, bindSelection } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEnding } from '../ending/keys.ts'
import { openFanout } from '../fanout/state.ts'
import { bindLostWrite } from '../lww/keys.ts'
import { bindChallengeList, bindPlayground, editDescription } from '../task/bindings.ts'
import { getSelectedEntry, type TrackState } from './state.ts'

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
  const clear = bind('back', 'track-search-end', 'Clear the search', 'clear search')
  const selection = bindSelection('track-select')
  if (track.searching)
    return {
      bindings: [open, clear, ...selection, bind('erase', 'track-search-erase', 'Delete the last character')],
      typed: (text) => ({ kind: 'track-search-type', text }),
    }
  const showFanout = (): Intent => ({
    kind: 'push',
    screen: state.closed.fanout ?? { kind: 'fanout', ...openFanout() },
  })
  return {
    bindings: [
      open,
      bindChallengeList(task),
      unless(
        !track.entries.some(({ status }) => status === 'passed') &&
          'Pass a task first. This compares your own programs.',
        bindEnding(state),
      ),
      bind('compare', { kind: 'study', tab: 'comparisons' }, 'Compare designs', 'compare'),
      bind(
        'study',
        { kind: 'study', tab: 'interview' },
        'Study interview questions, mistakes and concepts',
        'study',
      ),
      bind('fanout', showFanout, 'Open the fanout calculator', 'fanout'),
      bindLostWrite(state),
      ...ifSelected(bindPlayground),
      ...ifSelected((selected) =>
        unless(
          state.editorError,
          bind('edit', { kind: 'edit-task', task: selected }, editDescription, 'edit'),
        ),
      ),
      bind('search', 'track-search', 'Search the tasks', 'search'),
      unless(track.query === '' && 'There is no search to clear.', { ...clear, label: 'clear' }),
      ...selection,
      ...appKeys,
    ],
  }
}
