// The bindings that act on a task, which several screens offer.

import { getLanguage, languageNames } from '../../../common/language.ts'
import { isSpoiler } from '../../../course/track/next-hint.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import { hasOnlyError } from '../../../report/report.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import { bind, type Intent, type KeyBinding, unavailable, unless } from '../../kit/keys/keymap.ts'
import { bindNextStep } from '../../kit/keys/next-step.ts'
import { editDescription, gradeDescription, hintDescription } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { getDebrief, getReport } from '../run/state.ts'
import { listTrackEntries } from '../track/state.ts'
import { switchLanguage } from './effects.ts'
import { getOpeningHint } from './hints.ts'
import { type TaskPage, type TaskState, taskSlot } from './state.ts'

/** Makes a page of the open task the next step, from any screen above it. */
export function bindPage(page: TaskPage): KeyBinding {
  return bindNextStep(
    { kind: 'task-page', perform: ({ dispatch }) => dispatch(taskSlot.reveal(), taskSlot.set({ page })) },
    `Continue to the ${page} page`,
    page.toLowerCase(),
  )
}

export const bindGrade = ({ task }: TaskState) =>
  bind('grade', { kind: 'grade', task }, gradeDescription, 'grade')

export function bindLanguage({ task, file }: TaskState): KeyBinding {
  const language = getLanguage(file) === 'go' ? 'ts' : 'go'
  const intent: Intent = { kind: 'language', perform: (store) => switchLanguage(task, language, store) }
  const name = languageNames[language]
  return bind('language', intent, `Switch the language to ${name}`, `use ${name}`)
}

/** A hint that gives away the solution waits for a confirmation. */
export function requestHint(hint: Hint): Intent {
  return { kind: 'hint', level: hint.level, reveals: !isSpoiler(hint) }
}

export function bindHint(task: TaskState): KeyBinding {
  const hint = getOpeningHint(task)
  const report = getReport(task.run)
  return unless(
    (task.run?.outcome.kind === 'running' && 'Hints are available when grading finishes.') ||
      (report !== undefined && hasOnlyError(report) && 'No hint is about this error. Fix it first.'),
    bind('hint', hint ? requestHint(hint) : unavailable('This task has no hints.'), hintDescription, 'hint'),
  )
}

/** The editor opens at the error's line, or else at `shown`. */
export function bindEdit(
  { file, run, buildError }: TaskState,
  state: AppState,
  shown?: CodeLine,
): KeyBinding {
  const line = (buildError ?? getReport(run))?.line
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

export function bindNextTask({ run }: TaskState, state: AppState): KeyBinding {
  const debrief = getDebrief(run)
  const task = listTrackEntries(state).find((entry) => entry.task.number === debrief?.next?.number)?.task
  // `grade --all` and `--reporter` save their results without a debrief.
  const withoutDebrief =
    getReport(run)?.verdict === 'passed'
      ? 'Press g to get a debrief, which names the next task.'
      : 'Pass this task first.'
  const reason = debrief ? 'There is no next task.' : withoutDebrief
  return bind(
    'nextTask',
    task ? { kind: 'open-task', task } : unavailable(reason),
    'Open the next task',
    'next task',
  )
}
