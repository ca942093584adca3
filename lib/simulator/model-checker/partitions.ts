import type { PartitionLinks } from '../trace/event.ts'
import type { NetworkModel } from './schedule.ts'

/** Every way in which one node can be cut off from all others; with two nodes it is the same for both. */
export function enumeratePartitions(nodes: readonly string[], { cut }: NetworkModel): PartitionLinks[] {
  if (cut === undefined || nodes.length < 2) return []
  return nodes.flatMap((alone, place): PartitionLinks[] => {
    const others = nodes.filter((node) => node !== alone)
    const [out, back] = [
      { from: [alone], to: others },
      { from: others, to: [alone] },
    ]
    const isNew = nodes.length > 2 || place === 0
    return [
      ...(isNew ? [[out, back]] : []),
      ...(cut.oneWay ? [[out], ...(nodes.length > 2 ? [[back]] : [])] : []),
    ]
  })
}

export function isLinkPartitioned(links: PartitionLinks, from: string, to: string): boolean {
  return from !== to && links.some((link) => link.from.includes(from) && link.to.includes(to))
}
