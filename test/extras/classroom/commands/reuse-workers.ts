import { join } from 'node:path'
import { beforeAll, inject, vi } from 'vitest'
import type { WorkerResult } from '../../../../lib/extras/classroom/worker-launcher.ts'
import { readTree } from '../../../support/read-tree.ts'

const results = new Map<string, WorkerResult>()

/**
 * A worker takes about a second. The test files that call this share one real result for each task, seed and submission,
 * whatever the isolation and the CPU limit. It's for tests of bookkeeping, and not of workers or their determinism.
 */
export function reuseWorkerResults(): void {
  beforeAll(async () => {
    const harness: typeof import('../harness.ts') = await import(join(inject('harnesses'), 'classroom.mjs'))
    const { prototype } = harness.WorkerLauncher
    const runWorker = prototype.run
    const spy = vi.spyOn(prototype, 'run').mockImplementation(async function (this: typeof prototype, input) {
      const key = JSON.stringify({ ...input, task: input.task.number, root: readTree(input.root, 'latin1') })
      const result = results.get(key) ?? (await runWorker.call(this, input))
      if (result.kind === 'graded') results.set(key, result)
      return structuredClone(result)
    })
    return () => spy.mockRestore()
  })
}
