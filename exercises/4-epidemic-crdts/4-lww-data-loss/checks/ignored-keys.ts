import type { Run } from '#checks'
import { settledWithinMs } from '../bounds.ts'
import { settledReadings } from './settled-reads.ts'
import { isUnknown } from './version-reads.ts'

/**
 * Whether a node ends up with nothing at all under a key that was written. It had nothing to compare there, so what it
 * turns away elsewhere says nothing about how it compares versions.
 */
export function ignoresKeys(run: Run): boolean {
  return settledReadings(run, settledWithinMs).some(
    ({ reading, expected }) => expected.length > 0 && isUnknown(reading.operation),
  )
}
