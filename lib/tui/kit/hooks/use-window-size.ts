import { useStdout } from 'ink'
import { useCallback, useSyncExternalStore } from 'react'

/** Same interface as the hook in Ink 8, which needs Node 22. */
export function useWindowSize(): { columns: number; rows: number } {
  const { stdout } = useStdout()
  const subscribe = useCallback(
    (onResize: () => void) => {
      // Every component that uses this hook subscribes, and Node.js warns above ten listeners.
      stdout.setMaxListeners(0)
      stdout.on('resize', onResize)
      return () => void stdout.off('resize', onResize)
    },
    [stdout],
  )
  return {
    columns: useSyncExternalStore(subscribe, () => stdout.columns || 80),
    rows: useSyncExternalStore(subscribe, () => stdout.rows || 24),
  }
}
