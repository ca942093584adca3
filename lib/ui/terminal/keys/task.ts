import { isSpoiler } from '../../../course/track/next-hint.ts'
import type { Task } from '../../../course/track/task.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import type { AppState } from '../state/app.ts'
import { getOpeningHint } from '../state/hints.ts'
import { getReport } from '../state/run.ts'
import { startProblemRun } from '../state/run-reduce.ts'
import { getAdjacentPage, isWide, type TaskState } from '../state/task.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type Intent,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
} from './keymap.ts'
import { bindChallenge } from './play-challenge.ts'
import { appKeys, back, scrolling } from './shared-bindings.ts'

export const bindGrade = ({ task }: TaskState) =>
  bind('grade', { kind: 'grade', task }, 'Grade your program', 'grade')

/** A hint that gives away the solution waits for a confirmation. */
export function showHint(task: TaskState, hint: Hint): Intent {
  return { kind: 'hint', task, level: hint.level, reveals: !isSpoiler(hint) }
}

export function bindHint(task: TaskState): KeyBinding {
  const hint = getOpeningHint(task)
  return unless(
    task.run?.outcome.kind === 'running' && 'Hints are available when grading finishes.',
    bind(
      'hint',
      hint ? showHint(task, hint) : unavailable('This task has no hints.'),
      'Show hints, failed checks first',
      'hint',
    ),
  )
}

export const editDescription = 'Edit your program, then grade any changes'

/** The editor opens at the error's line, or else at `shown`. */
export function bindEdit({ file, run }: TaskState, state: AppState, shown?: CodeLine): KeyBinding {
  const line = getReport(run)?.line
  const label = line === undefined ? 'edit' : `edit line ${line}`
  return unless(
    state.editorError,
    bind(
      'edit',
      {
        kind: 'edit',
        file,
        line,
        ...(line === undefined && shown && { file: shown.file, line: shown.line }),
      },
      editDescription,
      label,
    ),
  )
}

export const bindWatch = ({ watching }: TaskState) =>
  bindAction(
    { kind: 'watch', isOn: !watching },
    `Turn watch mode ${watching ? 'off' : 'on'}: grade on every save`,
  )

export const bindPlayground = (task: Task) =>
  bind(
    'playground',
    { kind: 'playground', task },
    'Open the playground: a live cluster with faults',
    'playground',
  )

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
