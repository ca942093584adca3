import { setFlagsFromString } from 'node:v8'
import vm from 'node:vm'
import { memoryLimitBytes } from '../limits.ts'
import type { RealmModule } from '../realm/bridge.ts'
import { sendToParent } from './streaming-recorder.ts'

/** Whether typed arrays take more than a run may have. They are not part of the heap that the process's own limit caps. */
export function isOverBufferLimit(): boolean {
  return process.memoryUsage().arrayBuffers > memoryLimitBytes
}

function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  const collect = vm.runInNewContext('gc') as () => void
  // Or a program would find it, too.
  setFlagsFromString('--no-expose-gc')
  collect()
}

/** For a new realm each: counts what all of them allocate, and says where one buffer too many was made. */
export function watchBuffers(): (realm: RealmModule) => void {
  let bytes = 0
  return ({ reportBuffers }) =>
    reportBuffers((more, stack) => {
      bytes += more
      if (bytes <= memoryLimitBytes || !isOverBufferLimit()) return
      // What nobody needs any more is not held.
      collectGarbage()
      bytes = process.memoryUsage().arrayBuffers
      if (bytes > memoryLimitBytes) sendToParent({ kind: 'here', stack })
    })
}
