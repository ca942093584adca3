import { formatExactTime } from '../../../common/format.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas } from '../../format/render-options.ts'
import { truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { NodePosition } from '../../models/cluster/node-layout.ts'
import type { NetworkCursor } from '../../models/cluster/node-marker.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import type { NodeStatus } from '../../models/network/node-status.ts'
import { styleNode } from './legend.ts'
import { Plotter } from './plotter.ts'

const maxTextWidth = 18

/** Labels a single row of nodes: two lines about its links to go above it, and two about its nodes to go below. */
export function renderRowAnnotations(
  network: NetworkView,
  flow: ValueFlow,
  statuses: Map<string, NodeStatus>,
  positions: Map<string, NodePosition>,
  cursor: NetworkCursor,
  { width, symbols, paint }: Canvas,
): { above: string[]; below: string[] } {
  const plotter = new Plotter(width, 4, symbols)
  const nodes = [...positions]
  const right = Math.max(...nodes.map(([node, { x }]) => x + `* ${node}`.length))
  const writeCentered = (center: number, y: number, text: string, tone?: Tone) => {
    const x = Math.max(0, Math.min(right - text.length, Math.round(center - text.length / 2)))
    plotter.write({ x, y }, text, tone)
  }
  for (const [index, [node, { x }]] of nodes.entries()) {
    const status = statuses.get(node)
    if (status && (flow.value || status.note)) {
      const { label, tone } = styleNode(status, symbols)
      writeCentered(x + 2, 2, truncate(label, maxTextWidth, symbols.ellipsis), status.mark ? 'bad' : tone)
      writeCentered(x + 2, 3, truncate(status.note, maxTextWidth, symbols.ellipsis))
    }
    const next = nodes[index + 1]
    if (next === undefined) continue
    const [neighbor, position] = next
    const center = (x + position.x) / 2 + 2
    const partition = network.partitions.findLast(
      (interval) =>
        interval.from <= cursor.at &&
        (findPartitionOnLink([interval], node, neighbor, interval.from) ??
          findPartitionOnLink([interval], neighbor, node, interval.from)),
    )
    if (partition === undefined) continue
    const start = formatExactTime(partition.from)
    const isHealed = partition.to <= cursor.at
    writeCentered(center, 0, isHealed ? 'partition healed' : 'partitioned', isHealed ? 'quiet' : 'warn')
    writeCentered(center, 1, isHealed ? `at ${formatExactTime(partition.to)}` : `since ${start}`)
  }
  const lines = plotter.render(paint)
  return { above: lines.slice(0, 2), below: lines.slice(2) }
}
