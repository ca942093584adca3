import { formatTime } from '../../common/format.ts'
import type { Picture } from '../../report/explanation.ts'

/** A spread's deadline, on the run's clock. Without a partition, it also says how long the value had. */
export function describeDeadline(
  limitAt: number,
  { from, partitions }: Pick<Picture & { kind: 'spread' }, 'from' | 'partitions'>,
): string {
  const allowance = partitions.length === 0 ? ` (${formatTime(limitAt - from)} after the write)` : ''
  return `the deadline, ${formatTime(limitAt)}${allowance}`
}
