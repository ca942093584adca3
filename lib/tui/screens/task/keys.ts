import { bind, bindAction, bindPair, hide, type Keymap, unavailable, unless } from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  bindChallenge,
  bindPlayground,
  bindTable,
  scrolling,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { startProblemRun } from '../run/reduce.ts'
import { runSlot } from '../run/slot.ts'
import { bindEdit, bindGrade, bindHint } from './bindings.ts'
import { acceptStartingPoint } from './effects.ts'
import { getAdjacentPage, isWide, type TaskState, taskSlot } from './state.ts'

export function getTaskKeymap(task: TaskState, state: AppState): Keymap {
  const { startingPoint, problem } = task
  const getPage = (by: 1 | -1) => getAdjacentPage(task.page, state, by)
  const turnPage = bindPair('tab', (by) => taskSlot.set({ page: getPage(by) }), getPage(1).toLowerCase())
  const playProblem = bind(
    'play',
    problem?.kind === 'loaded'
      ? () =>
          runSlot.push({
            run: startProblemRun(task.task.number, problem, !state.isScreenReader),
            title: `${task.task.number} The problem`,
          })
      : // The Problem page already says that it's running, and a notice would outlast the wait.
        unavailable(problem?.message ?? ''),
    'Play the run that shows the problem',
    'play problem',
  )
  const startFrom = bindAction(
    startingPoint
      ? { kind: 'start-from', perform: (store) => acceptStartingPoint(task.task, store) }
      : unavailable("You can copy code only into an unedited task that builds on one you've started."),
    `Start from your code for ${startingPoint?.number ?? 'an earlier task'}`,
    startingPoint && `start from ${startingPoint.number}`,
  )
  const result = unless(
    task.run === undefined && 'No result yet. Save, or press g, to grade your program.',
    bind('open', { kind: 'last-result' }, 'Show the last result', 'result'),
  )
  return {
    bindings: [
      turnPage,
      task.page === 'Problem' || isWide(state) ? playProblem : hide(playProblem),
      bindEdit(task, state),
      startFrom,
      bindGrade(task),
      result,
      bindTable(task.task),
      bindHint(task),
      back,
      bindPlayground(task.task),
      hide(bindChallenge(task.task)),
      ...scrolling,
      ...appKeys,
    ],
  }
}
