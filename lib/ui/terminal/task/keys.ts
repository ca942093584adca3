import { bind, bindPair, type Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import { getCodeLine } from '../run/code.ts'
import { getReport } from '../run/state.ts'
import { getAdjacentPage, isWide } from './state.ts'

export const grade = bind('g', 'grade', 'Grade your program', {
  label: 'grade',
  enabled: ({ run }) =>
    run?.outcome.kind !== 'running' || 'Grading is in progress. Press r to restart or esc to stop.',
})

export const restart = bind('r', 'grade', 'Cancel any grading in progress, then grade')

export const hint = bind('h', 'hint', 'Show hints, failed checks first', {
  label: 'hint',
  enabled: ({ task, run }) => {
    if (task === undefined || task.hints.length === 0) return 'This task has no hints.'
    return run?.outcome.kind !== 'running' || 'Hints are available when grading finishes.'
  },
})

export const edit = bind('e', 'edit', 'Open $EDITOR, then grade any changes', {
  label: (state) => {
    const line = getCodeLine(state)?.line ?? getReport(state.run)?.line
    return line === undefined ? 'edit' : `edit line ${line}`
  },
  enabled: ({ editorError }) => editorError ?? true,
})

export const watch = bind('w', 'watch', 'Toggle grading on every save', { label: 'watch' })

export const playground = bind(
  'p',
  'playground',
  'Open the playground: run a live cluster and inject faults',
  {
    label: 'playground',
  },
)

const turnPage = bindPair('shift-tab tab', 'cycle-page', 'Go to the previous or next page', {
  label: (state) => getAdjacentPage(state, 1).toLowerCase(),
  footerKeys: ['tab'],
})

const playProblem = bind('space', 'show-problem', 'Play the run that shows the problem', {
  label: (state) => (state.task?.page === 'Problem' || isWide(state) ? 'play problem' : ''),
  // The Problem page already says that it's running, and a notice would outlast the wait.
  enabled: ({ task }) => task?.problem?.kind === 'loaded' || (task?.problem?.message ?? ''),
})

const result = bind('enter', 'show-run', 'Show the last result', {
  label: 'result',
  enabled: ({ run }) => run !== undefined || 'No result yet. Press g to grade your program.',
})

const startFrom = bind('s', 'start-from', 'Start from your code for an earlier task', {
  label: ({ task }) => `start from ${task?.startingPoint?.number}`,
  enabled: ({ task }) =>
    task?.startingPoint !== undefined ||
    "You can copy code only into an unedited task that builds on one you've started.",
})

const primary = [turnPage, playProblem, edit, startFrom, grade, result, hint, back]

export const taskKeys: Keymap = {
  bindings: [...primary, playground, watch, restart, quit, help, ...scrolling, interrupt],
}
