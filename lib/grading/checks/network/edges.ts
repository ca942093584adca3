import type { Plan, Topology } from '../../../simulator/trace/plan.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, formatTime, formatType } from '../format.ts'
import type { Run } from '../run.ts'

/** Every node-to-node message runs along an edge of the given topology, in either direction. */
export function checkNeighborsOnly({ trace, index }: Run): Finding {
  const { topology = {} } = trace.plan
  for (const { event } of index.serverMessages) {
    const { src, dest, at, body } = event
    if (areNeighbors(topology, src, dest)) continue
    return {
      kind: 'fails',
      at,
      message: `At ${formatTime(at)} ${src} sent ${formatType(body.type)} to ${dest || '""'}, which is not its neighbour: the topology gives ${src} ${neighboursText(topology[src] ?? [])}.`,
    }
  }
  return holds
}

/** An edge goes both ways, even where only one of its ends was told of it. */
export function areNeighbors(topology: Topology, one: string, other: string): boolean {
  return topology[one]?.includes(other) === true || topology[other]?.includes(one) === true
}

function neighboursText(neighbours: string[]): string {
  return neighbours.length === 0 ? 'no neighbours' : `only ${formatList(neighbours)}`
}

/** Undirected edges of a plan's topology. */
export function countEdges({ topology = {} }: Plan): number {
  const edges = new Set<string>()
  for (const [node, neighbours] of Object.entries(topology)) {
    for (const other of neighbours) edges.add([node, other].sort().join(' '))
  }
  return edges.size
}
