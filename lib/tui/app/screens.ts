import type { RequestHandlers } from '../kit/define-screen.tsx'
import type { Keymap, ScreenRequest } from '../kit/keys/keymap.ts'
import { type AppState, getScreen, uncover } from '../kit/store/state.ts'
import type { AppStore } from '../kit/store/store.ts'
import { actionsScreen } from '../screens/actions/screen.tsx'
import { challengesScreen } from '../screens/challenges/screen.tsx'
import { endingScreen } from '../screens/ending/screen.tsx'
import { fanoutScreen } from '../screens/fanout/screen.tsx'
import { gossipScreen } from '../screens/gossip/screen.tsx'
import { helpScreen } from '../screens/help/screen.tsx'
import { hintsScreen } from '../screens/hints/screen.tsx'
import { lwwScreen } from '../screens/lww/screen.tsx'
import { playScreen } from '../screens/playground/screen.tsx'
import { practiceScreen } from '../screens/practice/screen.tsx'
import { racesScreen } from '../screens/races/screen.tsx'
import { resultScreen } from '../screens/result/screen.tsx'
import { runScreen } from '../screens/run/screen.tsx'
import { solutionScreen } from '../screens/solution/screen.tsx'
import { stepperScreen } from '../screens/stepper/screen.tsx'
import { studyScreen } from '../screens/study/screen.tsx'
import { tableScreen } from '../screens/table/screen.tsx'
import { taskScreen } from '../screens/task/screen.tsx'
import { trackScreen } from '../screens/track/screen.tsx'
import { addGlobalKeys } from './global-keys.ts'
import { addInheritedKeys } from './inherited-keys.ts'

export const screens = [
  trackScreen,
  taskScreen,
  runScreen,
  resultScreen,
  racesScreen,
  tableScreen,
  stepperScreen,
  hintsScreen,
  solutionScreen,
  studyScreen,
  practiceScreen,
  endingScreen,
  fanoutScreen,
  gossipScreen,
  playScreen,
  challengesScreen,
  lwwScreen,
  helpScreen,
  actionsScreen,
] as const

/** The view and the keymap of the screen on display. */
export function showScreen(state: AppState) {
  const { kind } = getScreen(state)
  const shown = screens.find((screen) => screen.kind === kind)?.show(state, () => getKeymap(uncover(state)))
  if (shown === undefined) throw new Error(`The ${kind} screen isn't registered.`)
  return shown
}

/** Everything that the learner can do on the screen on display. */
export const getKeymap = (state: AppState): Keymap =>
  addGlobalKeys(addInheritedKeys(showScreen(state).getKeymap(), state))

type KeysOfEach<Union> = Union extends unknown ? keyof Union : never

/** A request that no screen opens on is a compile error in the caller. */
export function openScreen<Kind extends KeysOfEach<(typeof screens)[number]['opensOn']>>(
  request: ScreenRequest & { kind: Kind },
  store: AppStore,
): void {
  const handlers: RequestHandlers[] = screens.map(({ opensOn }) => opensOn ?? {})
  const kind: Kind = request.kind
  for (const own of handlers) own[kind]?.(request, store)
}
