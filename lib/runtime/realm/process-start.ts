import type { HostBridge } from './bridge.ts'

type NodeIdentity = Pick<HostBridge, 'id' | 'nodeIds' | 'incarnation'>

const firstPid = 1000
const startIntervalMs = 4

/** Unique among all incarnations of all nodes, as on a single machine. */
export function assignPid({ id, nodeIds, incarnation }: NodeIdentity): number {
  return firstPid + (incarnation - 1) * nodeIds.length + nodeIds.indexOf(id)
}

/**
 * How many milliseconds before the run the node's process started. Real processes start at different times, and
 * programs rely on that when they seed an RNG from the clock. A restarted node starts on time, so that its clock never
 * goes backward.
 */
export function chooseHeadStartMs({ id, nodeIds, incarnation }: NodeIdentity, random: number): number {
  if (incarnation > 1) return 0
  return Math.ceil((nodeIds.length - nodeIds.indexOf(id) - random) * startIntervalMs)
}
