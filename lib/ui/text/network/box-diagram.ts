import type { Canvas } from '../../format/render-options.ts'
import { isCounter, type NetworkView } from '../../models/cluster/network-view.ts'
import { hasEdge } from '../../models/cluster/topology-shape.ts'
import { supportsRemoval } from '../../models/cluster/traffic.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import { arrangeBoxes, type BoxArrangement } from '../../models/network/box-arrangement.ts'
import { type LinkBand, layoutBoxes } from '../../models/network/box-layout.ts'
import { isAmbiguous } from '../../models/network/link-history.ts'
import { summarizeLink } from '../../models/network/link-summary.ts'
import { judgeNodes, type PictureCursor } from '../../models/network/node-status.ts'
import { type ArrowLane, drawArrow } from './box-arrows.ts'
import { drawBox, drawBoxState, renderStateLine } from './box-nodes.ts'
import { type EdgeMarker, listExplainedStatuses, renderNetworkLegend } from './legend.ts'
import { Plotter } from './plotter.ts'

/** The lines that are worth more below the picture than in taller boxes. */
const minDetailRows = 7
const maxLegendRows = 3

/**
 * Draws two to four nodes as boxes, with a labeled arrow for each direction that the selected value took or should have
 * taken. Returns undefined if the cluster doesn't fit that form or the canvas.
 */
export function renderBoxDiagram(
  network: NetworkView,
  flow: ValueFlow,
  cursor: PictureCursor,
  canvas: Canvas,
  hasDetails: boolean,
): { graph: string[]; legend: string[]; width: number } | undefined {
  const { shape } = network
  const { symbols } = canvas
  const arrangement = arrangeBoxes(network, flow, cursor)
  if (arrangement === undefined) return undefined
  const hasLongStates = supportsRemoval(network) || isCounter(network) || flow.value?.record !== undefined
  const textWidth = (hasLongStates ? 'resurrected' : 'lacks it').length
  const bounds = { width: canvas.width, height: canvas.height - 1 }
  const preferredHeight = canvas.height - (hasDetails ? minDetailRows : maxLegendRows)
  const layout = layoutBoxes(arrangement, textWidth, bounds, preferredHeight)
  if (layout === undefined) return undefined
  const { boxes, bands, hasBoxWords, hasArrowWords, width, height } = layout
  const plotter = new Plotter(width, height, symbols)
  const statuses = judgeNodes(network, flow, cursor)
  const explained = listExplainedStatuses(statuses, flow)
  for (const box of boxes) {
    drawBox(plotter, box, box.node === cursor.node)
    const status = statuses.get(box.node)
    if (status && explained.includes(status)) drawBoxState(plotter, box, status, hasBoxWords, symbols)
  }

  const markers: EdgeMarker[] = []
  let firstWall: number | undefined
  for (const band of bands) {
    const arrows = listLanes(band).map((lane) => ({
      lane,
      summary: summarizeLink(network, flow, cursor, statuses, lane),
    }))
    const isUsed = arrows.some(({ summary }) => summary.facts.length > 0)
    if (!isUsed && hasEdge(shape, band.left.node, band.right.node)) {
      const y = Math.floor((band.rightwardY + band.leftwardY) / 2)
      plotter.drawLine(
        { x: band.left.right, y },
        { x: band.right.left, y },
        shape.reportedBy ? 'used' : 'idle',
        'quiet',
      )
    }
    if (arrows.every(({ summary }) => summary.isCut)) {
      const center = Math.floor((band.left.right + band.right.left) / 2)
      // The outer link continues the wall above it.
      const x = band.top === band.rightwardY ? (firstWall ?? center) : center
      for (let y = band.top; y <= band.bottom; y++)
        plotter.reserve({ x, y }, symbols.network.partition, 'warn')
      firstWall ??= x
      markers.push('partition')
    }
    for (const { lane, summary } of arrows)
      markers.push(...drawArrow(plotter, lane, summary, hasArrowWords, symbols))
  }

  const listsStates = !hasBoxWords && hasArrowWords && height + boxes.length <= preferredHeight
  const states = (listsStates ? boxes : []).map(({ node }) => {
    const status = statuses.get(node)
    return status && explained.includes(status) ? renderStateLine(node, status, canvas) : ''
  })
  const hasStateWords = hasBoxWords || listsStates
  const legend = renderNetworkLegend(
    hasStateWords ? [] : explained,
    markers,
    canvas,
    hasStateWords ? 1 : Math.min(maxLegendRows, canvas.height - height),
    describeOmissions(arrangement, flow),
  )
  return { graph: plotter.render(canvas.paint), legend: [...states, ...legend], width }
}

function listLanes({ left, right, top, rightwardY, leftwardY, bottom }: LinkBand): ArrowLane[] {
  const overflowY = top < rightwardY ? top : undefined
  return [
    { from: left.node, to: right.node, start: left.right, end: right.left, y: rightwardY, overflowY },
    { from: right.node, to: left.node, start: right.left, end: left.right, y: leftwardY, overflowY: bottom },
  ]
}

function describeOmissions({ omitted }: BoxArrangement, flow: ValueFlow): string | undefined {
  const notes = omitted.map(({ from, to }) => `link ${from}-${to} not drawn`)
  if (isAmbiguous(flow)) notes.push('copies of a small number not counted')
  return notes.length > 0 ? notes.join(', ') : undefined
}
