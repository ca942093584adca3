import type { PartitionLinks } from '../trace/event.ts'
import type { NetworkModel } from './schedule.ts'

/** Lists every partition that isolates a single node, skipping the duplicates in a two-node cluster. */
export function enumeratePartitions(nodes: readonly string[], { partition }: NetworkModel): PartitionLinks[] {
  if (partition === undefined || nodes.length < 2) return []
  return nodes.flatMap((isolated, index): PartitionLinks[] => {
    const others = nodes.filter((node) => node !== isolated)
    const [outbound, inbound] = [
      { from: [isolated], to: others },
      { from: others, to: [isolated] },
    ]
    const isNew = nodes.length > 2 || index === 0
    return [
      ...(isNew ? [[outbound, inbound]] : []),
      ...(partition.oneWay ? [[outbound], ...(nodes.length > 2 ? [[inbound]] : [])] : []),
    ]
  })
}

export function isLinkPartitioned(links: PartitionLinks, from: string, to: string): boolean {
  return from !== to && links.some((link) => link.from.includes(from) && link.to.includes(to))
}
