import { promiseHooks } from 'node:v8'
import { sendToParent } from './streaming-recorder.ts'

const promisesPerClockLook = 1000
const longMs = 1000

/**
 * Says where a program is that has made promises for a long time in one step. A loop that awaits cannot be caught in the
 * act: between one promise and the next it has no frame. Returns the function that ends this.
 */
export function watchPromiseLoops(stepBegan: () => number, now: () => number): () => void {
  let made = 0
  let toldOf = -1
  return promiseHooks.onInit(() => {
    if (++made % promisesPerClockLook !== 0) return
    const began = stepBegan()
    if (began === toldOf || now() - began < longMs) return
    toldOf = began
    sendToParent({ kind: 'here', stack: `${new Error().stack}` })
  }) as () => void
}
