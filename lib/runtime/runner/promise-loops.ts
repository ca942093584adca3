import { promiseHooks } from 'node:v8'
import { sendToParent } from './streaming-recorder.ts'

const promisesPerCheck = 1000
const thresholdMs = 1000

/**
 * Reports a stack trace when one call keeps creating promises. SIGINT can't locate an async loop, which has no stack
 * frame between awaits. Returns a function that stops watching.
 */
export function watchPromiseLoops(getCallStart: () => number, now: () => number): () => void {
  let promiseCount = 0
  let reportedCallStart = -1
  return promiseHooks.onInit(() => {
    if (++promiseCount % promisesPerCheck !== 0) return
    const callStart = getCallStart()
    if (callStart === reportedCallStart || now() - callStart < thresholdMs) return
    reportedCallStart = callStart
    sendToParent({ kind: 'stack', stack: `${new Error().stack}` })
  }) as () => void
}
