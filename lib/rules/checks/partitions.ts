import type { PartitionLinks, TraceEvent } from '../../simulator/trace/event.ts'

/** The interval is half-open. `to` is infinite if the partition never healed. */
export type PartitionInterval = { name: string; from: number; to: number; links: ReadonlySet<string> }

/** A run's partitions, ordered by start time. */
export function findPartitionIntervals(events: TraceEvent[]): PartitionInterval[] {
  const partitions: PartitionInterval[] = []
  for (const event of events) {
    if (event.kind === 'partition') {
      const { name, at, links } = event
      partitions.push({ name, from: at, to: Number.POSITIVE_INFINITY, links: toLinkKeys(links) })
    } else if (event.kind === 'heal') {
      const open = partitions.find(({ name, to }) => name === event.name && to === Number.POSITIVE_INFINITY)
      if (open !== undefined) open.to = event.at
    }
  }
  return partitions
}

/** The partition that blocks messages from `src` to `dest` at time `at`. */
export function findPartitionOnLink(
  partitions: readonly PartitionInterval[],
  src: string,
  dest: string,
  at: number,
): PartitionInterval | undefined {
  return partitions.find(({ from, to, links }) => from <= at && at < to && links.has(`${src}>${dest}`))
}

function toLinkKeys(links: PartitionLinks): Set<string> {
  return new Set(links.flatMap(({ from, to }) => from.flatMap((src) => to.map((dest) => `${src}>${dest}`))))
}
