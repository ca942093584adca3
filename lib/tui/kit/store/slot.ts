import type { RunState } from '../../screens/run/state.ts'
import { type AppState, findScreen, type ScreenKind, type ScreenOf, type ScreenState } from './state.ts'

export function push(state: AppState, screen: ScreenState): AppState {
  return { ...state, stack: [...state.stack, screen] }
}

/** Closes the screen on display, unless it's the only one. */
export function pop(state: AppState): AppState {
  const [screen, ...rest] = state.stack.toReversed()
  if (screen === undefined || rest.length === 0) return state
  return { ...state, stack: rest.reverse(), closed: { ...state.closed, [screen.kind]: screen } }
}

/** Closes screens until one of this kind is on display. */
export function popTo(state: AppState, kind: ScreenKind): AppState {
  return findScreen(state, kind) && state.stack.at(-1)?.kind !== kind ? popTo(pop(state), kind) : state
}

/** Changes the open screen of this kind. A late result for a screen that has closed changes nothing. */
export function update<Kind extends ScreenKind>(
  state: AppState,
  kind: Kind,
  change: (screen: ScreenOf<Kind>) => Partial<ScreenOf<Kind>>,
): AppState {
  const open = findScreen(state, kind)
  return open ? replace(state, open, { ...open, ...change(open) }) : state
}

/** Changes the run that `getRun` returns. */
export function updateRun(state: AppState, change: (run: RunState) => RunState): AppState {
  const owner = state.stack.findLast((screen) => 'run' in screen)
  return owner?.run ? replace(state, owner, { ...owner, run: change(owner.run) }) : state
}

function replace(state: AppState, old: ScreenState, screen: ScreenState): AppState {
  return { ...state, stack: state.stack.map((other) => (other === old ? screen : other)) }
}
