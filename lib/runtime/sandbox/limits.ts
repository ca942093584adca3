/** Applies separately to a run's heap and to its typed arrays, which V8's heap limit doesn't cover. */
export const memoryLimitMb = 256
export const memoryLimitBytes = memoryLimitMb * 2 ** 20

/** Limit on a runner's total memory, including typed arrays. */
export const maxResidentBytes = 900 * 2 ** 20

/** CPU time in a single call after which the program counts as stuck. */
const stuckAfterMs = 2000

/** Likewise for Go. Its markers keep small functions from being inlined, which can make a tight loop 8 times slower. */
export const goStuckAfterMs = 10_000

export const getStuckAfterMs = (isGo: boolean): number => (isGo ? goStuckAfterMs : stuckAfterMs)

/** How often a watchdog checks a runner against these limits. */
export const tickMs = 100

/** How many log lines of a call that never returns are kept, even if the run has no room for more logs. */
export const maxCallLogs = 1000
