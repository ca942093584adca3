import type { Fault, Latency, Plan } from '../../simulator/trace/plan.ts'

export type LiveNodeState = 'running' | 'paused' | 'crashed'

export type ActiveFaults = {
  nodeStates: { [node: string]: LiveNodeState }
  partitions: (Fault & { kind: 'partition' })[]
  /** The probability that a node-to-node message is lost, from all sources. */
  loss: number
  latency: Latency
  /** Each node's offset from true time, in milliseconds. */
  clockOffsets: { [node: string]: number }
}

/** Returns the faults that an action at `atMs` would find: changes at exactly that time haven't happened yet. */
export function getActiveFaults(plan: Plan, atMs: number): ActiveFaults {
  const active = plan.faults.filter((fault) => isActive(fault, atMs))
  let { loss = 0, latency } = plan
  for (const fault of active) {
    if (fault.kind === 'loss') loss += (1 - loss) * fault.probability
    if (fault.kind === 'latency') latency = fault.latency
  }
  return {
    nodeStates: Object.fromEntries(plan.nodes.map((node) => [node, getNodeState(plan, node, atMs)])),
    partitions: active.filter((fault) => fault.kind === 'partition'),
    loss,
    latency,
    clockOffsets: Object.fromEntries(plan.nodes.map((node) => [node, getClockOffset(plan, node, atMs)])),
  }
}

export function getNodeState({ faults }: Plan, node: string, atMs: number): LiveNodeState {
  const has = (kind: 'crash' | 'pause') =>
    faults.some((fault) => fault.kind === kind && fault.node === node && isActive(fault, atMs))
  if (has('crash')) return 'crashed'
  return has('pause') ? 'paused' : 'running'
}

export function getClockOffset({ faults, skew }: Plan, node: string, atMs: number): number {
  let offset = skew?.[node] ?? 0
  for (const fault of faults)
    if (fault.kind === 'clock-step' && fault.node === node && fault.at < atMs) offset += fault.stepMs
  return offset
}

function isActive(fault: Fault, atMs: number): boolean {
  if (fault.kind === 'crash') return fault.at < atMs && atMs <= (fault.restartAt ?? atMs)
  return 'to' in fault && fault.from < atMs && atMs <= fault.to
}
