import type { PartitionLinks } from '../../simulator/trace/event.ts'
import type { Fault, Plan, Topology } from '../../simulator/trace/plan.ts'
import type { PlanReduction } from './reduction.ts'
import { sharedItemReduction, sharedRequestReduction } from './request-reductions.ts'

const faults: PlanReduction = {
  count: (plan) => plan.faults.length,
  keep: (plan, isKept) => [{ ...plan, faults: plan.faults.filter((_, part) => isKept(part)) }],
}

export const requestReduction: PlanReduction = {
  count: (plan) => plan.operations.length,
  keep(plan, isKept) {
    const operations = plan.operations.filter((_, part) => isKept(part))
    return operations.length === 0 ? [] : [{ ...plan, operations }]
  },
}

export const nodeReduction: PlanReduction = {
  count: (plan) => plan.nodes.length,
  keep(plan, isKept) {
    const kept = new Set(plan.nodes.filter((_, part) => isKept(part)))
    const bridged = plan.nodes.reduce(
      (bridged, node) => (kept.has(node) ? bridged : bridge(bridged, node)),
      plan,
    )
    const [cut, healed] = [onNodes(plan, kept), onNodes(bridged, kept)]
    const isSame = JSON.stringify(cut?.topology) === JSON.stringify(healed?.topology)
    return [cut, isSame ? undefined : healed].filter((smaller) => smaller !== undefined)
  },
}

/** What is worth most to be without comes first. */
export const reductions: PlanReduction[] = [
  faults,
  requestReduction,
  nodeReduction,
  sharedRequestReduction,
  sharedItemReduction,
]

/** The plan with a tidier network. */
export function simplifyNetwork(plan: Plan): Plan[] {
  const { loss, duplicate, reorder, reorderMs, ...steady } = plan
  const isSteady = loss === undefined && duplicate === undefined && reorder === undefined
  const even: Plan = { ...plan, latency: { kind: 'constant', ms: 10 } }
  return [...(isSteady ? [] : [steady]), ...(plan.latency.kind === 'constant' ? [] : [even])]
}

/** The plan with these nodes alone; undefined when that cuts the network in two or leaves nothing to ask. */
function onNodes(plan: Plan, kept: Set<string>): Plan | undefined {
  const nodes = plan.nodes.filter((node) => kept.has(node))
  const operations = plan.operations.filter(({ node }) => kept.has(node))
  if (operations.length === 0) return undefined
  const smaller: Plan = {
    ...plan,
    nodes,
    operations,
    faults: plan.faults.flatMap((fault) => faultOn(fault, kept)),
  }
  if (plan.topology === undefined) return smaller
  const topology: Topology = Object.fromEntries(
    nodes.map((node) => [node, (plan.topology?.[node] ?? []).filter((other) => kept.has(other))]),
  )
  return isConnected(topology) ? { ...smaller, topology } : undefined
}

/** The plan with an edge past this node, from its first neighbour to each of the others: a ring stays a ring. */
function bridge(plan: Plan, node: string): Plan {
  if (plan.topology === undefined) return plan
  const [first, ...others] = plan.topology[node] ?? []
  const topology: Topology = { ...plan.topology, [node]: [] }
  if (first === undefined) return plan
  for (const neighbour of [first, ...others])
    topology[neighbour] = (topology[neighbour] ?? []).filter((other) => other !== node)
  for (const other of others) {
    topology[first] = [...new Set([...(topology[first] ?? []), other])]
    topology[other] = [...new Set([...(topology[other] ?? []), first])]
  }
  return { ...plan, topology }
}

function faultOn(fault: Fault, kept: Set<string>): Fault[] {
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
      return [fault]
  }
}

function isConnected(topology: Topology): boolean {
  const [first] = Object.keys(topology)
  const reached = new Set(first === undefined ? [] : [first])
  for (const node of reached) for (const other of topology[node] ?? []) reached.add(other)
  return reached.size === Object.keys(topology).length
}
