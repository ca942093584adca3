import { type AppState, getOpenTask, getScreen, uncover } from '../state/app.ts'
import { getGrading } from '../state/task.ts'
import { getActionListKeymap } from './actions.ts'
import { endingKeys } from './ending.ts'
import { getFanoutKeymap } from './fanout.ts'
import { getHintKeymap } from './hints.ts'
import { bind, hide, type Keymap } from './keymap.ts'
import { getLwwKeymap } from './lww.ts'
import { getPlayKeymap } from './play.ts'
import { getRunKeymap, getSolutionKeymap } from './run.ts'
import { scrolling } from './shared-bindings.ts'
import { getStepperKeymap } from './stepper.ts'
import { getStudyKeymap } from './study.ts'
import { getTaskKeymap } from './task.ts'
import { getTrackKeymap } from './track.ts'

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
