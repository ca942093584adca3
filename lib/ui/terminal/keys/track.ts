import type { AppState } from '../state/app.ts'
import { getSelectedEntry } from '../state/track.ts'
import { showEnding } from './ending.ts'
import { bind, type Keymap } from './keymap.ts'
import { showLostWrite } from './lww.ts'
import { startChallenge } from './play-challenge.ts'
import { appKeys, bindSelection } from './shared-bindings.ts'
import { edit, playground } from './task.ts'

const hasSelection = ({ track }: AppState) => getSelectedEntry(track) !== undefined || 'No task is selected.'

const open = bind('open', 'open', 'Open the task', { label: 'open', enabled: hasSelection })

const hasPassedAny = ({ track }: AppState) => track.entries.some(({ status }) => status === 'passed')

export const trackKeys: Keymap = {
  bindings: [
    open,
    {
      ...startChallenge,
      // Only a task's grader knows whether it has a challenge, so the debrief is what offers the first one.
      label: ({ track }) => (getSelectedEntry(track)?.challenges?.length ? 'challenge' : ''),
      enabled: hasSelection,
    },
    {
      ...showEnding,
      enabled: (state) => hasPassedAny(state) || 'Pass a task first. This compares your own programs.',
    },
    bind('compare', 'compare', 'Compare designs', { label: 'compare' }),
    bind('study', 'study', 'Study interview questions, mistakes and concepts', { label: 'study' }),
    { ...playground, enabled: hasSelection },
    bind('fanout', 'fanout', 'Open the fanout calculator', { label: 'fanout' }),
    showLostWrite,
    { ...edit, label: 'edit', enabled: (state) => state.editorError ?? hasSelection(state) },
    bind('search', 'track-search', 'Search the tasks', { label: 'search' }),
    bind('back', 'track-search-end', 'Clear the search', {
      label: 'clear',
      enabled: ({ track }) => track.query !== '' || 'There is no search to clear.',
    }),
    ...bindSelection('track-select'),
    ...appKeys,
  ],
}

export const searchKeys: Keymap = {
  bindings: [
    open,
    bind('back', 'track-search-end', 'Clear the search', { label: 'clear search' }),
    ...bindSelection('track-select'),
    bind('erase', 'track-search-erase', 'Delete the last character'),
  ],
  typed: (text) => ({ kind: 'track-search-type', text }),
}
