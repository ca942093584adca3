import { padEnd, wrapIndented } from '../../text/text.ts'
import { keymapBelow } from '../keys/current-keymap.ts'
import { type KeyBinding, showKeys, whyDisabled } from '../keys/keymap.ts'
import { position, type ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import type { AppState } from '../state.ts'

/** Every key of the screen below, what it does, and why it does nothing at the moment. */
export function helpScreen(state: AppState, layout: ScreenLayout, tools: ScreenContext): ScreenView {
  const lines = helpLines(state, layout, tools)
  const first = state.help ?? 0
  return {
    title: 'Keys',
    aside: screenNames[state.screen],
    body: lines.slice(first, first + layout.body),
    info: position(first, layout.body, lines.length, tools),
  }
}

export function helpLines(
  state: AppState,
  { width }: ScreenLayout,
  { paint, symbols }: ScreenContext,
): string[] {
  const { bindings } = keymapBelow(state)
  const names = bindings.map(({ keys }) => showKeys(keys, symbols))
  const column = Math.max(...names.map((name) => name.length)) + 2
  return bindings.flatMap((binding, index) =>
    wrapIndented(`  ${paint('accent', padEnd(names[index] ?? '', column))}`, describe(binding, state), width),
  )
}

function describe(binding: KeyBinding, state: AppState): string {
  const why = whyDisabled(binding, { ...state, help: undefined })
  return why === undefined ? `${binding.help}.` : `${binding.help}. Not now: ${why}`
}

const screenNames = {
  track: 'of the list of tasks',
  task: 'of a task',
  run: 'of a result',
  fanout: 'of the calculator',
  lww: 'of the lost write',
  order: 'of before and after',
  study: 'of the study material',
}
