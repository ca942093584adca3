import { distancesFrom } from '../../rules/checks/graph.ts'
import { getFaultTimes } from '../../rules/checks/settled-intervals.ts'
import type { PartitionLinks } from '../../simulator/trace/event.ts'
import type { Fault, Plan, Topology } from '../../simulator/trace/plan.ts'
import type { PlanReduction } from './reduction.ts'
import { sharedItemReduction, sharedRequestReduction, withOperations } from './request-reductions.ts'

const faultReduction: PlanReduction = {
  count: (plan) => plan.faults.length,
  keep(plan, isKept) {
    const faults = plan.faults.filter((_, part) => isKept(part))
    if (plan.faultFreeAt === undefined) return [{ ...plan, faults }]
    // The deadline in the report must not count from a fault that the run no longer has.
    const removedMs = getLastFaultTime(plan.faults) - getLastFaultTime(faults)
    return [{ ...plan, faults, faultFreeAt: Math.max(0, plan.faultFreeAt - removedMs) }]
  },
}

function getLastFaultTime(faults: Fault[]): number {
  return Math.max(0, ...faults.flatMap(getFaultTimes))
}

export const requestReduction: PlanReduction = {
  count: (plan) => plan.operations.length,
  keep: (plan, isKept) =>
    withOperations(
      plan,
      plan.operations.filter((_, part) => isKept(part)),
    ),
}

export const nodeReduction: PlanReduction = {
  count: (plan) => plan.nodes.length,
  keep(plan, isKept) {
    const kept = new Set(plan.nodes.filter((_, part) => isKept(part)))
    const bridged = plan.nodes.reduce(
      (result, node) => (kept.has(node) ? result : bypassNode(result, node)),
      plan,
    )
    const restricted = restrictToNodes(plan, kept)
    const reconnected = restrictToNodes(bridged, kept)
    const isSame = JSON.stringify(restricted?.topology) === JSON.stringify(reconnected?.topology)
    return [restricted, isSame ? undefined : reconnected].filter((smaller) => smaller !== undefined)
  },
}

/** Ordered by how much each one simplifies a counterexample. */
export const reductions: PlanReduction[] = [
  faultReduction,
  requestReduction,
  nodeReduction,
  sharedRequestReduction,
  sharedItemReduction,
]

/** Candidates with a reliable network, or with constant latency. */
export function simplifyNetwork(plan: Plan): Plan[] {
  const { loss, duplicate, reorder, reorderMs, ...reliable } = plan
  const isReliable = loss === undefined && duplicate === undefined && reorder === undefined
  const constantLatency: Plan = { ...plan, latency: { kind: 'constant', ms: 10 } }
  return [...(isReliable ? [] : [reliable]), ...(plan.latency.kind === 'constant' ? [] : [constantLatency])]
}

/** Returns undefined if the result would be disconnected or have no requests. */
function restrictToNodes(plan: Plan, kept: Set<string>): Plan | undefined {
  const nodes = plan.nodes.filter((node) => kept.has(node))
  const operations = plan.operations.filter(({ node }) => kept.has(node))
  if (operations.length === 0) return undefined
  const smaller: Plan = {
    ...plan,
    nodes,
    operations,
    faults: plan.faults.flatMap((fault) => restrictFault(fault, kept)),
  }
  if (plan.topology === undefined) return smaller
  const topology: Topology = Object.fromEntries(
    nodes.map((node) => [node, (plan.topology?.[node] ?? []).filter((other) => kept.has(other))]),
  )
  const isConnected = distancesFrom(topology, nodes[0] as string).size === nodes.length
  return isConnected ? { ...smaller, topology } : undefined
}

/** Detaches a node and connects its first neighbor to its other neighbors, so that a ring stays a ring. */
function bypassNode(plan: Plan, node: string): Plan {
  if (plan.topology === undefined) return plan
  const [first, ...others] = plan.topology[node] ?? []
  const topology: Topology = { ...plan.topology, [node]: [] }
  if (first === undefined) return plan
  for (const neighbor of [first, ...others])
    topology[neighbor] = (topology[neighbor] ?? []).filter((other) => other !== node)
  for (const other of others) {
    topology[first] = [...new Set([...(topology[first] ?? []), other])]
    topology[other] = [...new Set([...(topology[other] ?? []), first])]
  }
  return { ...plan, topology }
}

function restrictFault(fault: Fault, kept: Set<string>): Fault[] {
  switch (fault.kind) {
    case 'partition': {
      const links: PartitionLinks = fault.links
        .map(({ from, to }) => ({
          from: from.filter((node) => kept.has(node)),
          to: to.filter((node) => kept.has(node)),
        }))
        .filter(({ from, to }) => from.length > 0 && to.length > 0)
      return links.length === 0 ? [] : [{ ...fault, links }]
    }
    case 'crash':
    case 'crash-after-sending':
    case 'pause':
    case 'clock-step':
      return kept.has(fault.node) ? [fault] : []
    case 'loss':
    case 'latency':
    // A fault for a message that is never sent has no effect.
    case 'drop-message':
    case 'duplicate-message':
      return [fault]
  }
}
