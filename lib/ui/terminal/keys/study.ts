import type { AppState } from '../state/app.ts'
import { getSelectedMistake, getStudyList } from '../state/study.ts'
import { bind, bindPair, type Intent, type KeyBinding, type Keymap } from './keymap.ts'
import { startChallenge } from './play-challenge.ts'
import { appKeys, back, bindSelection, scrolling } from './shared-bindings.ts'

const openLabels: Record<string, string> = { interview: 'answer', comparisons: 'measure' }

const open = bind('open', { kind: 'study-focus', focus: 'reader' }, 'Open the selected item', {
  label: ({ study }) => (study && openLabels[study.tab]) ?? 'read',
  enabled: ({ study }) => (study && getStudyList(study).items.length > 0) || 'Nothing is selected.',
})

const switchTab = bindPair('tab', 'study-tab', { label: 'section' })
const step = bindPair('step', 'study-select', { label: 'next' })
const watchExample = bind('open', 'example', 'Watch a program that makes this mistake', {
  label: 'watch it fail',
})

const closeReader: KeyBinding = { ...back, intent: { kind: 'study-focus', focus: 'list' } }
const clearSearch = bind('back', { kind: 'study-search', query: '', focus: 'list' }, 'Clear the search', {
  label: 'clear',
})

const common: KeyBinding[] = [
  bind('search', { kind: 'study-focus', focus: 'search' }, 'Search the list', { label: 'search' }),
  ...appKeys,
]

export function getStudyKeymap({ study }: AppState): Keymap {
  if (study?.focus === 'search') return getSearchKeymap(study.query)
  const challenge = getSelectedMistake(study)?.hasChallenge
    ? [{ ...startChallenge, label: 'break it yourself' }]
    : []
  if (study?.focus === 'reader') {
    const watch = study.tab === 'mistakes' ? [watchExample] : []
    const close = study.isOpenedDirectly ? back : closeReader
    return { bindings: [...watch, ...challenge, step, close, switchTab, ...common, ...scrolling] }
  }
  const close = study?.query ? clearSearch : back
  return { bindings: [open, ...challenge, switchTab, close, ...common, ...bindSelection('study-select')] }
}

function getSearchKeymap(query: string): Keymap {
  const search = (text: string): Intent => ({ kind: 'study-search', query: text, focus: 'search' })
  const erase = bind('erase', search(query.replace(/.$/u, '')), 'Delete the last character')
  const selection = bindSelection('study-select')
  return {
    bindings: [open, switchTab, clearSearch, erase, ...selection],
    typed: (character) => search(query + character),
  }
}
