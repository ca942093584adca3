import { defineScreen } from '../../kit/define-screen.tsx'
import type { AppState } from '../../kit/store/state.ts'
import { tickWhile } from '../../kit/store/store.ts'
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
  const open = getOpenTask(state)
  const title = `${open.task.number} ${open.task.title}`
  return <RunScreen screen={{ run: getGrading(open), title, isOutdated: open.isOutdated }} state={state} />
}
