import type { Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import type { TimeWindow } from '../checks/peer-choice.ts'

/** The interval from the first broadcast to the last. */
export function getLoadWindow({ index }: Run): TimeWindow {
  const times = index.operations
    .filter(({ request }) => request.type === workload.writeType)
    .map(({ invokedAt }) => invokedAt)
  return { from: Math.min(...times), to: Math.max(...times) }
}
