import type { TuiClock } from './services.ts'

/** Drives animations. It's stopped while nothing moves, so that an idle screen renders no frames. */
export type Ticker = {
  setRunning(isRunning: boolean): void
}

export function createTicker(clock: TuiClock, tick: (now: number) => void): Ticker {
  let stop: (() => void) | undefined
  return {
    setRunning(isRunning) {
      if (isRunning) stop ??= clock.every(tickMs, () => tick(clock.now()))
      else {
        stop?.()
        stop = undefined
      }
    },
  }
}

export const tickMs = 66
