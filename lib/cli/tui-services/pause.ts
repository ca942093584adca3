import { setTimeout as sleep } from 'node:timers/promises'

/** Work shorter than this doesn't delay a key noticeably. */
const maxWorkMs = 15
/** Longer than any timer between a key press and its frame. */
const quietMs = 10
/** Animation and the runners also use this thread, so it may never be quiet. */
const maxWaits = 4

/** When the work in this turn of the event loop began. */
let startedAt: number | undefined

/**
 * Call between the slices of a long computation. Answering a key takes several turns of the event loop, so yielding only
 * one would put a slice between each of them. This waits until the thread has nothing else to do.
 */
export async function pauseForInput(): Promise<void> {
  if (startedAt !== undefined && performance.now() - startedAt >= maxWorkMs) await waitUntilQuiet()
  if (startedAt !== undefined) return
  startedAt = performance.now()
  setImmediate(() => {
    startedAt = undefined
  })
}

export async function waitUntilQuiet(): Promise<void> {
  for (let count = 0; count < maxWaits; count++) {
    const before = performance.eventLoopUtilization()
    await sleep(quietMs)
    if (performance.eventLoopUtilization(before).utilization < 0.5) return
  }
}
