import type { AppStore } from './store.ts'

/** Longer than the gaps between keystrokes. */
export const typingPauseMs = 1000

type SaveListener = {
  /** `isTyping` is set if there was no pause since the last save, as when an editor saves on every keystroke. */
  onSave(isTyping: boolean): void
  onPause(): void
  isUrgent?(): boolean
}

/** Reports each save of a program or its imports, and the pause after the last one, until the returned function is called. */
export function watchSaves(
  { services, tryOrNotify }: AppStore,
  file: string,
  { onSave, onPause, isUrgent }: SaveListener,
): () => void {
  let cancelPause: (() => void) | undefined
  function handleSave(): void {
    const isTyping = cancelPause !== undefined
    cancelPause?.()
    cancelPause = services.clock.every(typingPauseMs, () => {
      cancelPause?.()
      cancelPause = undefined
      onPause()
    })
    onSave(isTyping)
  }
  const stopWatching = tryOrNotify(() => services.watch(file, handleSave, isUrgent))
  return () => {
    stopWatching?.()
    cancelPause?.()
  }
}
