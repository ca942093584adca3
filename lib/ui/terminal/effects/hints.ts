import { isSpoiler } from '../../../course/track/next-hint.ts'
import { chooseHint, isHintRevealed } from '../state/hints.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

export function showHint(services: TuiServices, store: AppStore): void {
  const hint = chooseHint(store.getState())
  store.dispatch({ kind: 'hint-select', level: hint?.level })
  if (hint && !isSpoiler(hint)) revealHint(services, store)
}

/** Shows the selected hint, even if recording that fails. */
export function revealHint(services: TuiServices, store: AppStore): void {
  const state = store.getState()
  const { task, track, hintLevel } = state
  if (task === undefined || hintLevel === undefined || isHintRevealed(state)) return
  const progress = { ...task.progress, hints: [...task.progress.hints, hintLevel] }
  const report = (error: unknown) => store.notify(formatError(error))
  try {
    Promise.resolve(services.recordHint(task.task, hintLevel)).catch(report)
  } catch (error) {
    report(error)
  }
  store.dispatch({ kind: 'progress', entries: track.entries, task: progress })
}
