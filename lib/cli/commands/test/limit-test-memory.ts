import { setFlagsFromString } from 'node:v8'
import { fitToMemory } from '../../../grading/workloads/memory-budget.ts'
import type { TestSettings } from '../../../grading/workloads/settings.ts'
import { UserError } from '../../../simulator/protocol/user-error.ts'

/** Rejects a test whose requests alone are too large, and keeps this process's heap close to its live size. */
export function limitTestMemory(settings: TestSettings): void {
  const fitted = fitToMemory(settings)
  if (fitted !== settings) {
    const concurrency = fitted.clients === settings.clients ? '' : ` --concurrency ${fitted.clients}`
    const flags = `--time-limit ${fitted.timeLimitMs / 1000} --rate ${fitted.rate}${concurrency}`
    throw new UserError(
      'test-too-large',
      `This test is too large: its trace wouldn't fit in the 1 GB of memory that a test may use. Run the same command with ${flags}.`,
    )
  }
  // By default, V8 lets the heap grow to four times its live size between collections.
  setFlagsFromString('--heap-growing-percent=20')
}
