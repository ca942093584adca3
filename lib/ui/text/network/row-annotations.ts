import { pairwise } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import { findPartitionOnLink } from '../../../grading/checks/partitions.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas } from '../../format/render-options.ts'
import { truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { NodePosition } from '../../models/cluster/node-layout.ts'
import type { NetworkCursor } from '../../models/cluster/node-marker.ts'
import type { DirectedLink } from '../../models/cluster/route.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import { isAmbiguous, listCopies } from '../../models/network/link-history.ts'
import type { NodeStatus } from '../../models/network/node-status.ts'
import { styleNode } from './legend.ts'
import { Plotter } from './plotter.ts'

const maxTextWidth = 18

/**
 * Labels a single row of nodes. Two lines go above it for partitions and one for the messages that went right. Two go
 * below it for the nodes and the messages that went left.
 */
export function renderRowAnnotations(
  network: NetworkView,
  flow: ValueFlow,
  statuses: Map<string, NodeStatus>,
  positions: Map<string, NodePosition>,
  cursor: NetworkCursor,
  { width, symbols, paint }: Canvas,
): { partitions: string[]; above: string[]; below: string[] } {
  const plotter = new Plotter(width, 5, symbols)
  const nodes = [...positions]
  const right = Math.max(...nodes.map(([node, { x }]) => x + `* ${node}`.length))
  const writeCentered = (center: number, y: number, text: string, tone?: Tone) => {
    const x = Math.max(0, Math.min(right - text.length, Math.round(center - text.length / 2)))
    if (plotter.isBlank({ x, y }, text.length)) plotter.write({ x, y }, text, tone)
  }
  for (const [node, { x }] of nodes) {
    const status = statuses.get(node)
    if (status && (flow.value || status.note)) {
      const { label, tone } = styleNode(status, symbols)
      writeCentered(
        x + 2,
        3,
        truncate(label, maxTextWidth, symbols.ellipsis),
        status.mark || status.isBlamed ? 'bad' : tone,
      )
      writeCentered(x + 2, 4, truncate(status.note, maxTextWidth, symbols.ellipsis))
    }
  }
  for (const [[node, { x }], [neighbor, position]] of pairwise(nodes)) {
    const center = (x + position.x) / 2 + 2
    const rightward = describeTraffic(flow, { from: node, to: neighbor }, cursor.at)
    const leftward = describeTraffic(flow, { from: neighbor, to: node }, cursor.at)
    if (rightward) writeCentered(center, 2, ` ${rightward} ${symbols.arrows.right} `)
    if (leftward) writeCentered(center, rightward ? 3 : 2, ` ${symbols.arrows.left} ${leftward} `)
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
  return { partitions: lines.slice(0, 2), above: lines.slice(2, 3), below: lines.slice(3) }
}

/** For example, "5 sent, 2 dropped". Undefined if nothing was sent, or if the count can't be trusted. */
function describeTraffic(flow: ValueFlow, link: DirectedLink, at: number): string | undefined {
  const sent = listCopies(flow, link).filter(({ sentAt }) => sentAt <= at)
  if (sent.length === 0 || isAmbiguous(flow)) return undefined
  const drops = sent.filter(({ endsAt, outcome }) => endsAt <= at && outcome !== 'arrives').length
  return drops > 0 ? `${sent.length} sent, ${drops} dropped` : `${sent.length} sent`
}
