import { setFlagsFromString } from 'node:v8'
import vm from 'node:vm'
import { memoryLimitBytes } from '../sandbox/limits.ts'
import type { RealmModule } from './realm-pool.ts'
import { sendToParent } from './streaming-recorder.ts'

/** Typed arrays live outside the heap, so V8's heap limit doesn't cover them. */
export function isOverBufferLimit(): boolean {
  return process.memoryUsage().arrayBuffers > memoryLimitBytes
}

function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  const collect = vm.runInNewContext('gc') as () => void
  // Hide `gc` from realms created later.
  setFlagsFromString('--no-expose-gc')
  collect()
}

/** Returns a setup hook that totals allocations across realms and reports the one that exceeds the limit. */
export function watchBuffers(): (realm: RealmModule) => void {
  let bytes = 0
  return ({ reportBuffers }) =>
    reportBuffers((size, stack) => {
      bytes += size
      if (bytes <= memoryLimitBytes || !isOverBufferLimit()) return
      // Only live buffers count.
      collectGarbage()
      bytes = process.memoryUsage().arrayBuffers
      if (bytes > memoryLimitBytes) sendToParent({ kind: 'stack', stack })
    })
}
