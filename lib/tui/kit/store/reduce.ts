import type { AppState, ScreenState, TerminalSize } from './state.ts'

/** A pure change to the open screens. Slots make these. */
export type StackChange = { kind: string; apply(state: AppState): AppState }

export type AppAction =
  { kind: 'resize'; size: TerminalSize } | { kind: 'notice'; text: string } | { kind: 'pop' } | StackChange

export function reduce(state: AppState, action: AppAction): AppState {
  if ('apply' in action) return action.apply(state)
  switch (action.kind) {
    case 'resize':
      return { ...state, size: action.size }
    case 'notice':
      return { ...state, notice: action.text }
    case 'pop':
      return pop(state)
  }
}

/** Closes the screen on display, unless it's the only one. */
export function pop(state: AppState): AppState {
  const [screen, ...rest] = state.stack.toReversed()
  if (screen === undefined || rest.length === 0) return state
  return { ...state, stack: rest.reverse(), closed: { ...state.closed, [screen.kind]: screen } }
}

export function replaceScreen<State extends ScreenState>(
  state: AppState,
  old: State,
  screen: State,
): AppState {
  return { ...state, stack: state.stack.map((other) => (other === old ? screen : other)) }
}
