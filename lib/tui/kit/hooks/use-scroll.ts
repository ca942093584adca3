import { useIsScreenReaderEnabled } from 'ink'
import { useContext, useLayoutEffect, useState } from 'react'
import type { ScrollCommand } from '../store/store.ts'
import { SessionContext } from './use-session.ts'

export type ScrollOptions = {
  /** Whether the keymap's scroll keys move this view. Defaults to true. */
  isActive?: boolean
  /** A row to keep in view, such as a list's selection. When it changes, it overrides manual scrolling. */
  focusRow?: number | undefined
  /** How many rows to keep in view, starting at `focusRow`. Defaults to 1. */
  focusHeight?: number | undefined
  /** Returns to the top when it changes. Unlike `key`, it keeps the measured size, so the view doesn't blink. */
  resetKey?: string
}

/** The first visible row of `rowCount` rows in a view that is `height` rows tall. */
export function useScroll(
  rowCount: number,
  height: number,
  { isActive = true, focusRow, focusHeight = 1, resetKey = '' }: ScrollOptions,
): number {
  const events = useContext(SessionContext)?.events
  const [manual, setManual] = useState<number>()
  const [last, setLast] = useState({ focusRow, resetKey })
  if (focusRow !== last.focusRow || resetKey !== last.resetKey) {
    setLast({ focusRow, resetKey })
    setManual(undefined)
  }
  const clamp = (row: number) => Math.max(0, Math.min(row, rowCount - height))
  const centered = (focusRow ?? 0) - Math.max(0, Math.ceil((height - focusHeight) / 2))
  useLayoutEffect(() => {
    if (!isActive) return
    // Consecutive pages overlap by one row.
    const onScroll = ({ rows = 0, pages = 0 }: ScrollCommand) =>
      setManual((row) => clamp(clamp(row ?? centered) + rows + pages * Math.max(1, height - 1)))
    events?.on('scroll', onScroll)
    return () => void events?.off('scroll', onScroll)
  })
  const first = clamp(manual ?? centered)
  useOverflowReport(isActive && height > 0 && first + height < rowCount)
  return first
}

function useOverflowReport(hasMoreBelow: boolean): void {
  const session = useContext(SessionContext)
  // A screen reader gets all of the content at once.
  const isScreenReader = useIsScreenReaderEnabled()
  useLayoutEffect(() => {
    if (!session || !hasMoreBelow || isScreenReader) return
    const view = Symbol()
    session.unfinishedViews.add(view)
    session.events.emit('overflow')
    return () => {
      session.unfinishedViews.delete(view)
      session.events.emit('overflow')
    }
  }, [session, hasMoreBelow, isScreenReader])
}
