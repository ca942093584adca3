import { useCallback, useEffect, useState } from 'react'
import { positionToTime, timeToPosition } from '../../../render/viewer/timeline.ts'
import { browser } from './browser.ts'
import type { PlayerClock, RunData } from './run-data.ts'

export type ClockControls = ReturnType<typeof useClock>

/** With reduced motion, playback jumps to a keyframe this often instead of animating. */
const jumpIntervalMs = 700

/** The one clock that every view of a run follows. `step` is -1 before the first step. */
export function useClock({ timeline, initial, steps }: RunData, openingStep: number) {
  const [opening] = useState(steps[openingStep] ? { at: steps[openingStep].at, step: openingStep } : initial)
  const [clock, setClock] = useState(opening)
  /** The position that playback started from, while it's playing. */
  const [origin, setOrigin] = useState<number>()

  useEffect(() => {
    if (origin === undefined) return
    const durationMs = Math.min(30_000, 6000 + timeline.length * 200)
    const isReduced = browser.matchMedia('(prefers-reduced-motion: reduce)').matches
    let startedAt: number | undefined
    const tick = (now: number) => {
      startedAt ??= now
      const elapsed = now - startedAt
      const position = origin + (elapsed - (isReduced ? elapsed % jumpIntervalMs : 0)) / durationMs
      const keyframe = isReduced && timeline.findLast((other) => other.position <= position)
      setClock({ at: keyframe ? keyframe.at : positionToTime(timeline, position) })
      if (position < 1) frame = browser.requestAnimationFrame(tick)
      else setOrigin(undefined)
    }
    let frame = browser.requestAnimationFrame(tick)
    return () => browser.cancelAnimationFrame(frame)
  }, [origin, timeline])

  const seek = useCallback((next: PlayerClock) => {
    setOrigin(undefined)
    setClock(next)
  }, [])

  function togglePlay() {
    // A page opens at the failure or at the end, where there's little left to play.
    const position = clock === opening ? 0 : timeToPosition(timeline, clock.at) % 1
    setOrigin(origin === undefined ? position : undefined)
  }

  const step = clock.step ?? steps.findLastIndex(({ at }) => at <= clock.at)
  return { at: clock.at, step, isPlaying: origin !== undefined, seek, togglePlay }
}
