// The bindings that act on a task, which several screens offer.
import { isSpoiler } from '../../../course/track/next-hint.ts'
import type { Task } from '../../../course/track/task.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { Challenge } from '../../../rules/grader/challenge.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import { bind, bindAction, type Intent, type KeyBinding, unavailable, unless } from '../../kit/keys/keymap.ts'
import { type AppState, findScreen } from '../../kit/store/state.ts'
import { getDebrief, getReport } from '../run/state.ts'
import { getOpeningHint } from './hints.ts'
import type { TaskState } from './state.ts'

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

export const bindChallenge = (task: Task, slug?: string) =>
  bind('challenge', { kind: 'challenge', task, slug }, 'Try a challenge: make the program fail', 'challenge')

export const bindChallengeList = (task: Task | undefined) =>
  bind(
    'challenge',
    { kind: 'challenge-list', task },
    'List the challenges: break programs, and repair them',
    'challenges',
  )

export function bindRepair(task: Task, { slug, repair }: Challenge, isBroken: boolean): KeyBinding {
  const reason = repair
    ? !isBroken && 'Break the program yourself first.'
    : 'Only outages and mistakes have a repair.'
  return unless(
    reason,
    bind('edit', { kind: 'repair', task, slug }, 'Repair your own copy of the program', 'repair'),
  )
}

export function bindNextTask({ run }: TaskState, state: AppState): KeyBinding {
  const debrief = getDebrief(run)
  const task = findScreen(state, 'track')?.entries.find(
    (entry) => entry.task.number === debrief?.next?.number,
  )?.task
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
