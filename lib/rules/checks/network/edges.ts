import { formatList, formatType } from '../../../common/format.ts'
import type { Plan, Topology } from '../../../simulator/trace/plan.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'

/** Fails if a node sends a message to a node that isn't its neighbor in the topology. */
export function checkNeighborsOnly({ trace, index }: Run): Finding {
  const { topology = {} } = trace.plan
  for (const sent of index.serverMessages) {
    const { src, dest, body } = sent.event
    if (areNeighbors(topology, src, dest)) continue
    const neighbors = topology[src] ?? []
    const receiver = dest || '""'
    const allowed = neighbors.length === 0 ? 'no neighbors' : `only ${formatList(neighbors)}`
    return fail({
      reason: 'not-a-neighbor',
      message:
        `${src} sent ${formatType(body.type)} to ${receiver}, which isn't its neighbor. ` +
        `The topology gives ${src} ${allowed}.`,
      steps: [step.sent(sent)],
    })
  }
  return holds
}

/** Edges are undirected, even if only one endpoint lists the other. */
function areNeighbors(topology: Topology, a: string, b: string): boolean {
  return topology[a]?.includes(b) === true || topology[b]?.includes(a) === true
}

export function countEdges({ topology = {} }: Plan): number {
  const edges = new Set<string>()
  for (const [node, neighbors] of Object.entries(topology)) {
    for (const other of neighbors) edges.add([node, other].sort().join(' '))
  }
  return edges.size
}
