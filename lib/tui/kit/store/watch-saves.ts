import type { Task } from '../../../course/track/task.ts'
import type { OtherProgram } from './services.ts'
import type { AppStore } from './store.ts'

/** Longer than the gaps between keystrokes. */
export const typingPauseMs = 1000

type SaveListener = {
  /** `isTyping` is set if there was no pause since the last save, as when an editor saves on every keystroke. */
  onSave(isTyping: boolean): void
  onPause(): void
  onOtherSave(other: OtherProgram): void
  /** While this returns true, the files are polled more often. */
  isUrgent?(): boolean
}

/** Reports each save of a task's program or its imports, and the pause after the last one, until the returned function is called. */
export function watchSaves(
  { services, tryOrNotify }: AppStore,
  task: Task,
  { onSave, onPause, onOtherSave, isUrgent }: SaveListener,
): () => void {
  let cancelPauseTimer: (() => void) | undefined
  function handleSave(): void {
    const isTyping = cancelPauseTimer !== undefined
    cancelPauseTimer?.()
    // The clock has only repeating timers, so this one cancels itself.
    cancelPauseTimer = services.clock.every(typingPauseMs, () => {
      cancelPauseTimer?.()
      cancelPauseTimer = undefined
      onPause()
    })
    onSave(isTyping)
  }
  const stopWatching = tryOrNotify(() => services.watchTask(task, handleSave, onOtherSave, isUrgent))
  return () => {
    stopWatching?.()
    cancelPauseTimer?.()
  }
}
