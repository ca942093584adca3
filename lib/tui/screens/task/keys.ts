import { bind, bindAction, bindPair, hide, type Keymap, unavailable, unless } from '../../kit/keys/keymap.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { startProblemRun } from '../run/reduce.ts'
import { bindChallenge, bindEdit, bindGrade, bindHint, bindPlayground, bindWatch } from './bindings.ts'
import { getAdjacentPage, isWide, type TaskState } from './state.ts'

export function getTaskKeymap(task: TaskState, state: AppState): Keymap {
  const { startingPoint, problem } = task
  const getPage = (by: 1 | -1) => getAdjacentPage(task.page, state, by)
  const turnPage = bindPair(
    'tab',
    (by) => ({ kind: 'task-changed', changes: { page: getPage(by) } }),
    getPage(1).toLowerCase(),
  )
  const playProblem = bind(
    'play',
    problem?.kind === 'loaded'
      ? () => ({
          kind: 'push',
          screen: { kind: 'run', run: startProblemRun(task.task.number, problem, !state.isScreenReader) },
        })
      : // The Problem page already says that it's running, and a notice would outlast the wait.
        unavailable(problem?.message ?? ''),
    'Play the run that shows the problem',
    'play problem',
  )
  const startFrom = bindAction(
    startingPoint
      ? { kind: 'start-from', task: task.task }
      : unavailable("You can copy code only into an unedited task that builds on one you've started."),
    `Start from your code for ${startingPoint?.number ?? 'an earlier task'}`,
    startingPoint && `start from ${startingPoint.number}`,
  )
  const result = unless(
    task.run === undefined && 'No result yet. Press g to grade your program.',
    bind('open', { kind: 'push', screen: { kind: 'result' } }, 'Show the last result', 'result'),
  )
  return {
    bindings: [
      turnPage,
      task.page === 'Problem' || isWide(state) ? playProblem : hide(playProblem),
      bindEdit(task, state),
      startFrom,
      bindGrade(task),
      result,
      bindHint(task),
      back,
      bindPlayground(task.task),
      hide(bindChallenge(task.task)),
      bindWatch(task),
      ...scrolling,
      ...appKeys,
    ],
  }
}
