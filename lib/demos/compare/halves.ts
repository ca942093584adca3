import { partitionInHalf } from '../../rules/scenarios/partitions.ts'
import type { Fault } from '../../simulator/trace/plan.ts'

/** The fault that partitions the cluster in half for an interval. */
export function createHalvesFault(nodes: readonly string[], interval: { from: number; to: number }): Fault {
  return { kind: 'partition', name: 'halves', ...interval, links: partitionInHalf(nodes) }
}
