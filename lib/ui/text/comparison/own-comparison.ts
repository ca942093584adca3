import { formatBytes, formatPercent } from '../../../common/format.ts'
import { type OwnComparison, type OwnProgramRow, ownWorkload } from '../../../demos/compare/own-programs.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderTable } from '../../format/simple-table.ts'
import { formatDuration, formatMetric, padEnd, padStart, wrap } from '../../format/text.ts'

const plotRows = 13
const axisWidth = 9
/** The plot is omitted if it would be narrower than `min`. */
const plotWidth = { min: 30, max: 66 }

/** A table of the learner's broadcast programs, and a plot of their cost against their latency. */
export function renderOwnComparison({ rows }: OwnComparison, style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const { side, values, latencyMs, costMs, loss, partitionMs, repairMs } = ownWorkload
  const head = ['', 'program', 'msgs', 'bytes', 'latency', 'loss', 'crash', 'partition']
  const workload = `${side * side} nodes in a grid, ${latencyMs} ms per hop, ${values} values. Messages and bytes are per value, over ${formatDuration(costMs)}. Latency is the median time to reach every node; without one, a program isn't plotted.`
  const legend = `${symbols.passed} means that every live node got every value; a percentage is the share that arrived. Faults: ${formatPercent(loss)} of messages are lost, the program's busiest node is down, or the cluster is split for ${formatDuration(partitionMs)}. Programs have ${formatDuration(repairMs)} to repair.`
  const points = rows.flatMap(({ result }, index) =>
    result === null || result.medianMs === null
      ? []
      : [{ label: getMarker(index), cost: result.messagesPerValue, ms: result.medianMs }],
  )
  const columns = Math.min(plotWidth.max, width - axisWidth - 1)
  return [
    paint('title', 'Your broadcast programs'),
    ...wrap(workload, width),
    '',
    ...renderTable(
      {
        head,
        rows: rows.map((row, index) => [getMarker(index), ...formatRow(row, style)]),
        align: ['left', 'left'],
      },
      width,
      paint,
    ),
    '',
    ...wrap(paint('quiet', legend), width),
    ...(points.length === 0 || columns < plotWidth.min ? [] : ['', ...renderPlot(points, columns, style)]),
  ]
}

/** One character, so that close points stay where they belong in the plot. */
const getMarker = (index: number) => String.fromCharCode('A'.charCodeAt(0) + index)

function formatRow({ task, slug, result }: OwnProgramRow, { symbols }: RenderOptions): string[] {
  const name = `${task} ${slug}`
  if (result === null) return [name, 'error']
  const { loss, crash, partition } = result.delivered
  const formatDelivery = (fraction: number | null) => {
    if (fraction === null) return 'error'
    return fraction === 1 ? symbols.passed : formatPercent(fraction)
  }
  return [
    name,
    formatMetric(result.messagesPerValue),
    formatBytes(result.bytesPerValue),
    result.medianMs === null ? 'never' : formatDuration(result.medianMs),
    ...[loss, crash, partition].map(formatDelivery),
  ]
}

type Point = { label: string; cost: number; ms: number }

/** Both axes are logarithmic, and span whole powers of ten. */
function renderPlot(points: Point[], columns: number, { symbols: { axis } }: RenderOptions): string[] {
  const x = createLogScale(
    points.map(({ cost }) => cost),
    columns - 5,
  )
  const y = createLogScale(
    points.map(({ ms }) => ms),
    plotRows - 1,
  )
  /** A label starts at its value, unless an earlier label is in the way. */
  const place = (line: string, cost: number, label: string) =>
    padEnd(line && `${line} `, x.locate(cost)) + label
  const lines = new Array<string>(plotRows).fill('')
  for (const { label, cost, ms } of points.toSorted((a, b) => a.cost - b.cost))
    lines[y.locate(ms)] = place(lines[y.locate(ms)] ?? '', cost, label)
  const ticks = x.ticks.reduce((line, cost) => place(line, cost, formatMetric(cost)), '')
  const getTick = (row: number) => y.ticks.filter((ms) => y.locate(ms) === row).map(formatDuration)[0] ?? ''
  const indent = ' '.repeat(axisWidth)
  return [
    padStart('latency', axisWidth - 2),
    ...lines.map((line, row) => `${padStart(getTick(row), axisWidth - 2)} ${axis.vertical}${line}`).reverse(),
    `${indent.slice(1)}${axis.corner}${axis.horizontal.repeat(columns)}`,
    indent + ticks,
    `${indent}messages per value (log-log)`,
  ]
}

/** `locate` maps a value to a cell from 0 to `maxCell`. Values below 1 count as 1. */
function createLogScale(values: number[], maxCell: number) {
  const getPower = (value: number) => Math.log10(Math.max(value, 1))
  const min = Math.floor(Math.min(...values.map(getPower)))
  const span = Math.max(1, Math.ceil(Math.max(...values.map(getPower))) - min)
  return {
    locate: (value: number) => Math.round(((getPower(value) - min) / span) * maxCell),
    ticks: Array.from({ length: span + 1 }, (_, step) => 10 ** (min + step)),
  }
}
