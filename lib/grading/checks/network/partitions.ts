import type { PartitionLinks } from '../../../simulator/trace/event.ts'
import type { Run } from '../run.ts'

/** A partition as it happened: half-open, and without end (`to` is infinite) when the run ended before it healed. */
export type PartitionInterval = { name: string; from: number; to: number; links: ReadonlySet<string> }

/** The partitions of a run, in the order they began. */
export function findPartitions({ trace }: Run): PartitionInterval[] {
  const cuts: PartitionInterval[] = []
  for (const event of trace.events) {
    if (event.kind === 'cut') {
      const { name, at, links } = event
      cuts.push({ name, from: at, to: Number.POSITIVE_INFINITY, links: linkNames(links) })
    } else if (event.kind === 'heal') {
      const open = cuts.find(({ name, to }) => name === event.name && to === Number.POSITIVE_INFINITY)
      if (open !== undefined) open.to = event.at
    }
  }
  return cuts
}

/** A partition that stands at this moment, wherever it cuts. */
export function activePartitionAt(
  cuts: readonly PartitionInterval[],
  at: number,
): PartitionInterval | undefined {
  return cuts.find(({ from, to }) => from <= at && at < to)
}

/** The partition that keeps a message sent now on this link from leaving. */
export function findPartitionOnLink(
  cuts: readonly PartitionInterval[],
  src: string,
  dest: string,
  at: number,
): PartitionInterval | undefined {
  return cuts.find(({ from, to, links }) => from <= at && at < to && links.has(`${src}>${dest}`))
}

/** When the last partition healed; undefined when there was none, or one never did. */
export function lastHealTime(cuts: readonly PartitionInterval[]): number | undefined {
  const last = Math.max(...cuts.map(({ to }) => to))
  return Number.isFinite(last) ? last : undefined
}

function linkNames(links: PartitionLinks): Set<string> {
  return new Set(links.flatMap(({ from, to }) => from.flatMap((src) => to.map((dest) => `${src}>${dest}`))))
}
