import type { TuiClock } from './services.ts'

/** Draws after changes, at once after the first; whatever changes within a frame's time is drawn together. */
export type Pace = {
  change(): void
  /** Does what a key asks for, and draws it without waiting for an animation's next frame. Held keys do wait. */
  answer(act: () => void): void
}

export function createPace(clock: TuiClock, frameMs: number, draw: () => void): Pace {
  let stopResting: (() => void) | undefined
  let due: 'key' | 'change' | undefined
  let drawn: typeof due
  const next = () => {
    stopResting?.()
    stopResting = due && clock.every(frameMs, next)
    drawn = due
    due = undefined
    if (drawn !== undefined) draw()
  }
  return {
    change() {
      due ??= 'change'
      if (due === 'change' && drawn === undefined) next()
    },
    answer(act) {
      due = 'key'
      act()
      if (drawn !== 'key') next()
    },
  }
}
