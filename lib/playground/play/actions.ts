import { getActiveFaults, getNodeState } from '../../rules/scenarios/active-faults.ts'
import { defaultRequestTimeoutMs, type LiveAction } from '../../rules/scenarios/live-plan.ts'
import type { Fault, Plan } from '../../simulator/trace/plan.ts'

export type TimedAction = { at: number; action: LiveAction }

/**
 * Returns the actions that build the plan, in order: the inverse of `applyAction`. It leaves out setup requests, and
 * `crash-after-sending` faults, which have no action. Requests from steady traffic have `isTraffic` set.
 */
export function listActions(plan: Plan): TimedAction[] {
  const requests = plan.operations
    .filter(({ isSetup }) => !isSetup)
    .map(({ at, notAfter: _, timeoutMs = defaultRequestTimeoutMs, ...request }): TimedAction => {
      return { at, action: { kind: 'request', ...request, timeoutMs } }
    })
  const faults = plan.faults.flatMap((fault) => listFaultActions(plan, fault))
  return [...listHeals(plan), ...faults, ...listLossChanges(plan), ...requests]
    .filter(({ at }) => at < plan.until)
    .sort((a, b) => a.at - b.at)
}

function listFaultActions(plan: Plan, fault: Fault): TimedAction[] {
  switch (fault.kind) {
    case 'partition':
      return listPartitionActions(fault).map((action) => ({ at: fault.from, action }))
    case 'crash': {
      const { node, at, restartAt } = fault
      const crash: TimedAction = { at, action: { kind: 'crash', node } }
      return restartAt === undefined ? [crash] : [crash, { at: restartAt, action: { kind: 'restart', node } }]
    }
    case 'pause': {
      const { node, from, to } = fault
      const pause: TimedAction = { at: from, action: { kind: 'pause', node } }
      const endsWithRestart = getNodeState(plan, node, to) === 'crashed'
      return endsWithRestart ? [pause] : [pause, { at: to, action: { kind: 'resume', node } }]
    }
    case 'clock-step':
      return [{ at: fault.at, action: { kind: 'clock-step', node: fault.node, stepMs: fault.stepMs } }]
    case 'latency':
      return [{ at: fault.from, action: { kind: 'latency', latency: fault.latency } }]
    case 'drop-message':
    case 'duplicate-message':
      return [{ at: fault.at, action: { kind: fault.kind, message: fault.message } }]
    case 'loss':
    case 'crash-after-sending':
      return []
  }
}

function listPartitionActions({ name, links }: Fault & { kind: 'partition' }): LiveAction[] {
  const [first, second] = links
  const isSymmetric = links.length === 2 && `${first?.from}>${first?.to}` === `${second?.to}>${second?.from}`
  if (first !== undefined && isSymmetric) return [{ kind: 'partition', ...first, name }]
  return links.map((link) => ({ kind: 'partition', ...link, isOneWay: true, name }))
}

/** A heal names its partition only if another one remains active. */
function listHeals({ faults }: Plan): TimedAction[] {
  const partitions = faults.filter((fault) => fault.kind === 'partition')
  return [...new Set(partitions.map(({ to }) => to))].flatMap((at): TimedAction[] => {
    if (!partitions.some(({ from, to }) => from < at && at < to)) return [{ at, action: { kind: 'heal' } }]
    const names = new Set(partitions.filter(({ to }) => to === at).map(({ name }) => name))
    return [...names].map((name) => ({ at, action: { kind: 'heal', name } }))
  })
}

/** A loss action replaces the loss rate, so overlapping faults become one action per change. */
function listLossChanges(plan: Plan): TimedAction[] {
  const times = plan.faults.flatMap((fault) => (fault.kind === 'loss' ? [fault.from, fault.to] : []))
  const halfMicrosecond = 0.0005
  return [...new Set(times)].map((at) => ({
    at,
    action: { kind: 'loss', probability: getActiveFaults(plan, at + halfMicrosecond).loss },
  }))
}
