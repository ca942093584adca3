import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import { askOrder } from '../order/keys.ts'
import type { AppState } from '../state.ts'

export const grade: KeyBinding = {
  keys: ['g'],
  label: 'grade',
  help: 'Grade your program',
  intent: { kind: 'grade' },
  enabled: (state) => !isGrading(state) || 'It is being graded already; r starts again, esc stops it.',
}

export const reRun: KeyBinding = {
  keys: ['r'],
  help: 'Grade it again, from the beginning if it is being graded',
  intent: { kind: 'grade' },
}

export const hint: KeyBinding = {
  keys: ['h'],
  label: 'hint',
  help: 'Show a hint: first those about what failed, then the others',
  intent: { kind: 'hint' },
  enabled: ({ task, screen, run }) => {
    if (task === undefined || task.hints.length === 0) return 'This task has no hints.'
    if (screen === 'run' && run?.outcome.kind === 'running') return 'Hints come after the result.'
    // They are shown beside the run, also when all of them have been seen.
    if (screen === 'run') return true
    const { hints } = task.progress
    return hints.length < task.hints.length || `All ${task.hints.length} hints are shown, below the text.`
  },
}

export const edit: KeyBinding = {
  keys: ['e'],
  label: (state) => {
    const line = lineToEdit(state)
    return line === undefined ? 'edit' : `edit line ${line}`
  },
  help: 'Open your program in $EDITOR, at the line that ended it if one did, and come back',
  intent: { kind: 'edit' },
  enabled: ({ noEditor }) => noEditor ?? true,
}

export const watch: KeyBinding = {
  keys: ['w'],
  label: 'watch',
  help: 'Grade whenever the file changes, or stop doing so',
  intent: { kind: 'watch' },
}

const details: KeyBinding = {
  keys: ['tab'],
  label: ({ task }) => (task?.isDetailed ? 'overview' : 'details'),
  help: 'Read what each check enforces, and why all this matters, or go back to the overview',
  intent: { kind: 'details' },
}

export const taskKeys: Keymap = {
  bindings: [
    grade,
    details,
    hint,
    edit,
    watch,
    reRun,
    {
      keys: ['enter'],
      help: 'Show the last result',
      intent: { kind: 'show-run' },
      enabled: ({ run }) => run !== undefined || 'There is no result yet; g grades your program.',
    },
    askOrder,
    back,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}

/** Where the program came to grief by its own code, that is where the editor opens. */
export function lineToEdit({ run }: AppState): number | undefined {
  return run?.outcome.kind === 'graded' ? run.outcome.report.line : undefined
}

function isGrading({ run }: AppState): boolean {
  return run?.outcome.kind === 'running'
}
