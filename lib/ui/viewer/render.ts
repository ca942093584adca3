import { inspect } from 'node:util'
import stringWidth from 'string-width'
import { renderNetwork } from '../text/network/render.ts'
import { renderNodeDetails } from '../text/node/render.ts'
import { formatValueLabel, listHolders } from '../text/propagation/propagation.ts'
import type { Canvas, RenderOptions } from '../text/render-options.ts'
import { formatExactTime } from '../text/space-time/row.ts'
import { pluralize, sanitize } from '../text/text.ts'
import { countInFlight } from '../text/timeline/render.ts'
import { getHighlightStart, getStepIndex, type RunViewerState } from './state.ts'

/** Draws the task's chart if it has one, and otherwise the network. */
export function renderRunPlot(viewer: RunViewerState, canvas: Canvas, isAnnotated = false): string[] {
  const { network, flow, chart, explanation, node, at } = viewer
  if (chart) return chart.render(at, node, canvas)
  const focus = explanation?.steps[getStepIndex(viewer) ?? -1]?.focus
  return renderNetwork(
    network,
    flow,
    { at, since: getHighlightStart(viewer), node, focus },
    { ...canvas, isAnnotated },
  )
}

/** Centers the network in the canvas, with its legend on the last row. */
export function renderCenteredPlot(viewer: RunViewerState, canvas: Canvas): string[] {
  const lines = renderRunPlot(viewer, canvas, true)
  if (viewer.chart) return lines.length > 0 ? lines : ['Enlarge the window to see the chart.']
  const graph = lines.slice(0, -1)
  const left = Math.min(...graph.map((line) => sanitize(line).search(/\S/)).filter((column) => column >= 0))
  const right = Math.max(...graph.map((line) => stringWidth(line)))
  const indent = ' '.repeat(Math.max(0, (canvas.width - left - right) / 2))
  const top = Math.ceil((canvas.height - lines.length) / 2)
  const rows = Array.from({ length: canvas.height - 1 }, (_, row) => indent + (graph[row - top] ?? ''))
  return [...rows, ...lines.slice(-1)]
}

export function renderSelectedNode(
  { network, flow, chart, node, at }: RunViewerState,
  style: RenderOptions,
): string[] {
  return renderNodeDetails(network, flow, { node, at, stateSummary: chart?.describeState?.(at, node) }, style)
}

/** For example, "at 120 ms · 3 of 5 know 42 · 2 in flight". */
export function formatHeadline(
  { network, flow, chart, node, at }: RunViewerState,
  separator: string,
): string {
  const { nodes } = network.propagation
  const { value } = flow
  const inFlight = chart ? 0 : countInFlight(flow, at)
  const partitions = network.partitions.filter(({ from, to }) => from <= at && at < to)
  const parts = [
    `at ${formatExactTime(at)}`,
    chart?.summary(at, node),
    value && `${listHolders(value, at).length} of ${nodes.length} know ${formatValueLabel(value)}`,
    inFlight > 0 && `${inFlight} in flight`,
    ...partitions.map(({ name }) => `partition: ${name}`),
  ]
  return parts.filter(Boolean).join(separator)
}

const outcomeLabels: Record<string, string> = {
  arrival: 'delivered',
  loss: 'dropped',
  'in-flight': 'still in flight',
}

/** The full bodies of the diagram's messages up to the clock, newest first. */
export function renderMessageBodies(
  { diagram, network, at }: RunViewerState,
  { width, paint, symbols }: RenderOptions,
  maxBodies = 50,
): string[] {
  const messages = diagram.rows.flatMap((row) => {
    if (row.kind !== 'event' || row.at > at) return []
    const send = network.index.sent[row.event.message ?? -1]?.event
    return send ? [{ send, outcome: row.event }] : []
  })
  const lines = messages
    .slice(-maxBodies)
    .reverse()
    .flatMap(({ send, outcome }) => {
      const link = paint('title', sanitize(`${send.src} ${symbols.arrows.right} ${send.dest}`))
      const result = paint(
        outcome.kind === 'loss' ? 'bad' : 'good',
        `${outcomeLabels[outcome.kind]} at ${formatExactTime(outcome.at)}`,
      )
      const body = inspect(send.body, {
        depth: null,
        maxArrayLength: null,
        compact: true,
        breakLength: width - 2,
      })
      return [
        `${link} sent at ${formatExactTime(send.at)}, ${result}`,
        ...sanitize(body)
          .split('\n')
          .map((line) => `  ${line}`),
      ]
    })
  const omitted = messages.length - maxBodies
  return omitted > 0 ? [...lines, '', `Step back to see ${pluralize(omitted, 'earlier message')}.`] : lines
}
