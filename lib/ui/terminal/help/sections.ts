import { type HelpSection, listRunGlyphs, listStatusGlyphs } from '../../text/help-text.ts'
import type { Theme } from '../hooks/use-theme.ts'
import { getScreenKeymap } from '../keys/current-keymap.ts'
import { formatKeys, getDisabledReason, type Intent, type KeyBinding } from '../keys/keymap.ts'
import type { AppState } from '../state.ts'

/** Intents that aren't listed here go under "Actions". */
const intentsBySection: Record<string, Intent['kind'][]> = {
  Playback: [
    'play',
    'show-problem',
    'step',
    'clock',
    'speed',
    'go-to-step',
    'go-to-violation',
    'lww-play',
    'lww-step',
    'play-clock',
    'play-step',
    'play-skip',
    'play-seek',
    'play-speed',
  ],
  Code: ['show-code', 'code-step', 'code-line', 'code-variable', 'code-last-change', 'code-sender'],
  Views: [
    'cycle-tab',
    'show-tab',
    'run-overlay',
    'table-mode',
    'all-messages',
    'show-rerun',
    'cycle-page',
    'play-tab',
  ],
  Navigation: [
    'scroll',
    'track-select',
    'study-select',
    'play-node',
    'play-value',
    'node',
    'message',
    'value',
    'cycle-run',
    'cycle-failure',
  ],
  Learn: ['read-about', 'study', 'fanout', 'lww'],
  General: ['back', 'help', 'quit'],
}

function getSection({ intent, keys: [key = ''] }: KeyBinding): string {
  const { kind } = typeof intent === 'function' ? intent(key) : intent
  return Object.entries(intentsBySection).find(([, kinds]) => kinds.includes(kind))?.[0] ?? 'Actions'
}

export function listHelpSections(state: AppState, theme: Theme): HelpSection[] {
  const { paint, symbols } = theme
  const rows = getScreenKeymap(state).bindings.map((binding) => {
    const label = formatKeys(binding.keys, symbols).replace(/^1 [\d ]+ /, '1-')
    const reason = getDisabledReason(binding, state)
    if (reason) return { section: 'Unavailable', label, text: `${binding.help}. ${reason}`, isDisabled: true }
    return { section: getSection(binding), label: paint('title', label), text: binding.help }
  })
  const sections = ['Actions', ...Object.keys(intentsBySection), 'Unavailable']
    .map((title) => ({ title, rows: rows.filter(({ section }) => section === title) }))
    .filter((section) => section.rows.length > 0)
  const showsRun = ['run', 'play'].includes(state.screen) && state.hintLevel === undefined
  const glyphs = [...listStatusGlyphs(theme), ...(showsRun ? listRunGlyphs(theme) : [])]
  return state.isScreenReader ? sections : [...sections, { title: 'Symbols', rows: glyphs }]
}
