import { partitionOneWay } from '#scenarios'
import type { Fault } from '#trace'

/**
 * Back-to-back partitions starting at time 0. Each phase lists the groups of nodes that can communicate; a node in no
 * group is isolated. The network heals after the last phase.
 */
export function buildPhasedPartitions(
  nodes: readonly string[],
  phases: string[][][],
  phaseMs: number,
): Fault[] {
  return phases.map((groups, phase): Fault => {
    const links = nodes.flatMap((node) => {
      const group = groups.find((members) => members.includes(node)) ?? [node]
      return partitionOneWay(
        [node],
        nodes.filter((other) => !group.includes(other)),
      )
    })
    const connected = groups.filter(({ length }) => length > 1).map((members) => members.join(' and '))
    const name = connected.length === 0 ? 'all isolated' : `only ${connected.join(', ')} connected`
    return { kind: 'partition', name, from: phase * phaseMs, to: (phase + 1) * phaseMs, links }
  })
}

/** One phase per pair of nodes, in which only that pair is connected. */
export function buildPairPhases(nodes: readonly string[]): string[][][] {
  return nodes.flatMap((node, index) => nodes.slice(index + 1).map((other) => [[node, other]]))
}
