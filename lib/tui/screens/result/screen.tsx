import { defineScreen } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import type { AppState } from '../../kit/store/state.ts'
import { tickWhile } from '../../kit/store/store.ts'
import { isGoTask } from '../races/state.ts'
import { describeRaces } from '../races/text.ts'
import { hasPassed } from '../run/keys.ts'
import { isAnimating } from '../run/reduce.ts'
import { RunScreen } from '../run/screen.tsx'
import { getRun, sendToRun } from '../run/slot.ts'
import { getOpenTask } from '../task/state.ts'
import { getResultKeymap } from './keys.ts'
import { createExampleLoaders } from './load-example.ts'
import { getGrading, resultSlot, showsRun } from './state.ts'

export const resultScreen = defineScreen(resultSlot, {
  View: ResultScreen,
  getKeymap: (_, state) => getResultKeymap(state),
  effects: [
    createExampleLoaders,
    tickWhile((state) => showsRun(state) && isAnimating(getRun(state)), sendToRun),
  ],
  opensOn: { 'last-result': (_, { dispatch }) => dispatch(resultSlot.push({})) },
})

function ResultScreen({ state }: { state: AppState }) {
  const theme = useTheme()
  const open = getOpenTask(state)
  const title = `${open.task.number} ${open.task.title}`
  const run = getGrading(open)
  const note =
    state.canCheckRaces && isGoTask(open) && hasPassed(run) ? describeRaces(open, theme) : undefined
  return <RunScreen screen={{ run, title, isOutdated: open.isOutdated }} note={note} state={state} />
}
