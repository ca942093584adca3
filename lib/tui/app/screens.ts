import { bind, hide, type Keymap } from '../kit/keys/keymap.ts'
import { scrolling } from '../kit/keys/shared-bindings.ts'
import { type AppState, getOpenTask, getScreen, uncover } from '../kit/store/state.ts'
import { getActionListKeymap } from '../screens/actions/keys.ts'
import { getChallengesKeymap } from '../screens/challenges/keys.ts'
import { endingKeys } from '../screens/ending/keys.ts'
import { getFanoutKeymap } from '../screens/fanout/keys.ts'
import { getHintKeymap } from '../screens/hints/keys.ts'
import { getLwwKeymap } from '../screens/lww/keys.ts'
import { getPlayKeymap } from '../screens/playground/keys.ts'
import { getRepairKeymap } from '../screens/repair/keys.ts'
import { getRunKeymap } from '../screens/run/keys.ts'
import { getSolutionKeymap } from '../screens/solution/keys.ts'
import { getStepperKeymap } from '../screens/stepper/keys.ts'
import { getStudyKeymap } from '../screens/study/keys.ts'
import { getTaskKeymap } from '../screens/task/keys.ts'
import { getGrading } from '../screens/task/state.ts'
import { getTrackKeymap } from '../screens/track/keys.ts'

const closeHelp = bind('back', 'pop', 'Close the help', 'close')

/** Everything that the learner can do on the screen on display. */
export function getKeymap(state: AppState): Keymap {
  const screen = getScreen(state)
  switch (screen.kind) {
    case 'track':
      return getTrackKeymap(screen, state)
    case 'task':
      return getTaskKeymap(screen, state)
    case 'result': {
      const task = getOpenTask(state)
      return getRunKeymap(getGrading(task), state, task)
    }
    case 'run':
      return getRunKeymap(screen.run, state)
    case 'stepper':
      return getStepperKeymap(
        screen,
        state,
        getScreen(uncover(state)).kind === 'result' ? getOpenTask(state) : undefined,
      )
    case 'hints':
      return getHintKeymap(screen.level, getOpenTask(state), state)
    case 'solution':
      return getSolutionKeymap(getOpenTask(state), state)
    case 'play':
      return getPlayKeymap(screen, state)
    case 'challenges':
      return getChallengesKeymap(screen, state)
    case 'repair':
      return getRepairKeymap(screen, state)
    case 'fanout':
      return getFanoutKeymap(screen)
    case 'lww':
      return getLwwKeymap(screen, state)
    case 'study':
      return getStudyKeymap(screen)
    case 'ending':
      return endingKeys
    case 'help':
      return { bindings: [closeHelp, hide({ ...closeHelp, meaning: 'quit' }), ...scrolling] }
    case 'actions':
      return getActionListKeymap(screen, getKeymap(uncover(state)))
  }
}
