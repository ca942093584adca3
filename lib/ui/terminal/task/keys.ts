import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import { orderQuiz } from '../order/keys.ts'
import type { AppState } from '../state.ts'

export const grade: KeyBinding = {
  keys: ['g'],
  label: 'grade',
  help: 'Grade your program',
  intent: { kind: 'grade' },
  enabled: (state) => !isGrading(state) || 'Grading is in progress. Press r to restart or esc to stop.',
}

export const reRun: KeyBinding = {
  keys: ['r'],
  help: 'Restart grading',
  intent: { kind: 'grade' },
}

export const hint: KeyBinding = {
  keys: ['h'],
  label: 'hint',
  help: 'Open the hints (hints for failed checks come first)',
  intent: { kind: 'hint' },
  enabled: ({ task, run }) => {
    if (task === undefined || task.hints.length === 0) return 'This task has no hints.'
    return run?.outcome.kind !== 'running' || 'Hints are available when grading finishes.'
  },
}

export const edit: KeyBinding = {
  keys: ['e'],
  label: (state) => {
    const line = lineToEdit(state)
    return line === undefined ? 'edit' : `edit line ${line}`
  },
  help: 'Edit your program in $EDITOR, then grade any changes',
  intent: { kind: 'edit' },
  enabled: ({ editorError }) => editorError ?? true,
}

export const watch: KeyBinding = {
  keys: ['w'],
  label: 'watch',
  help: 'Toggle watch mode, which grades on every save',
  intent: { kind: 'watch' },
}

const details: KeyBinding = {
  keys: ['tab'],
  label: ({ task }) => (task?.isDetailed ? 'overview' : 'details'),
  help: 'Switch between the overview and the full specification',
  intent: { kind: 'details' },
}

export const taskKeys: Keymap = {
  bindings: [
    edit,
    grade,
    {
      keys: ['enter'],
      label: 'result',
      help: 'Show the last result',
      intent: { kind: 'show-run' },
      enabled: ({ run }) => run !== undefined || 'No result yet. Press g to grade your program.',
    },
    details,
    hint,
    back,
    watch,
    reRun,
    orderQuiz,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}

/** The line of the build error or crash, if there was one. */
export function lineToEdit({ run }: AppState): number | undefined {
  return run?.outcome.kind === 'graded' ? run.outcome.report.line : undefined
}

function isGrading({ run }: AppState): boolean {
  return run?.outcome.kind === 'running'
}
