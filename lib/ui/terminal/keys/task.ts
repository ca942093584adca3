import type { AppState } from '../state/app.ts'
import { getReport } from '../state/run.ts'
import { getCodeLine } from '../state/run-code.ts'
import { getAdjacentPage, isWide } from '../state/task.ts'
import { bind, bindAction, bindPair, type Keymap } from './keymap.ts'
import { startChallenge } from './play-challenge.ts'
import { appKeys, back, scrolling } from './shared-bindings.ts'

export const grade = bind('grade', 'grade', 'Grade your program', { label: 'grade' })

export const hint = bind('hint', 'hint', 'Show hints, failed checks first', {
  label: 'hint',
  enabled: ({ task, run }) => {
    if (task === undefined || task.hints.length === 0) return 'This task has no hints.'
    return run?.outcome.kind !== 'running' || 'Hints are available when grading finishes.'
  },
})

export const edit = bind('edit', 'edit', 'Edit your program, then grade any changes', {
  label: (state) => {
    // In the Code tab, the editor opens at the cursor instead.
    const line = getCodeLine(state) ? undefined : getReport(state.run)?.line
    return line === undefined ? 'edit' : `edit line ${line}`
  },
  enabled: ({ editorError }) => editorError ?? true,
})

export const watch = bindAction('watch', 'Turn watch mode on or off: grade on every save')

export const playground = bind(
  'playground',
  'playground',
  'Open the playground: a live cluster with faults',
  {
    label: 'playground',
  },
)

const turnPage = bindPair('tab', 'cycle-page', { label: (state) => getAdjacentPage(state, 1).toLowerCase() })

const playProblem = bind('play', 'show-problem', 'Play the run that shows the problem', {
  label: (state) => (state.task?.page === 'Problem' || isWide(state) ? 'play problem' : ''),
  // The Problem page already says that it's running, and a notice would outlast the wait.
  enabled: ({ task }) => task?.problem?.kind === 'loaded' || (task?.problem?.message ?? ''),
})

const result = bind('open', 'show-run', 'Show the last result', {
  label: 'result',
  enabled: ({ run }) => run !== undefined || 'No result yet. Press g to grade your program.',
})

export function getTaskKeymap({ task }: AppState): Keymap {
  const earlier = task?.startingPoint?.number
  const startFrom = bindAction('start-from', `Start from your code for ${earlier ?? 'an earlier task'}`, {
    label: `start from ${earlier}`,
    enabled: () =>
      earlier !== undefined ||
      "You can copy code only into an unedited task that builds on one you've started.",
  })
  const primary = [turnPage, playProblem, edit, startFrom, grade, result, hint, back]
  return {
    bindings: [...primary, playground, { ...startChallenge, label: '' }, watch, ...scrolling, ...appKeys],
  }
}
