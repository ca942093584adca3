import { promiseHooks } from 'node:v8'
import { sendToParent } from './streaming-recorder.ts'

const promisesPerCheck = 1000
const thresholdMs = 1000

/**
 * Reports a stack trace when one step keeps creating promises. SIGINT can't locate an async loop, which has no stack
 * frame between awaits. Returns a function that stops watching.
 */
export function watchPromiseLoops(getStepStart: () => number, now: () => number): () => void {
  let promiseCount = 0
  let reportedStepStart = -1
  return promiseHooks.onInit(() => {
    if (++promiseCount % promisesPerCheck !== 0) return
    const stepStart = getStepStart()
    if (stepStart === reportedStepStart || now() - stepStart < thresholdMs) return
    reportedStepStart = stepStart
    sendToParent({ kind: 'stack', stack: `${new Error().stack}` })
  }) as () => void
}
