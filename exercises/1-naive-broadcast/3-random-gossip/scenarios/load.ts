import type { Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import type { Window } from '../checks/peer-choice.ts'

/** When clients were bringing in values. */
export function loadOf({ index }: Run): Window {
  const times = index.operations
    .filter(({ request }) => request.type === workload.write)
    .map((o) => o.invokedAt)
  return { from: Math.min(...times), to: Math.max(...times) }
}
