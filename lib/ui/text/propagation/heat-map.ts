import stringWidth from 'string-width'
import { renderCurve } from '../curve.ts'
import { padEnd } from '../text.ts'
import {
  healthAt,
  lastChangeTime,
  type Propagation,
  type PropagationCanvas,
  presenceAt,
} from './propagation.ts'

/** One cell per node, shaded by the fraction of values it has, above a curve of overall progress. */
export function renderHeatMap(propagation: Propagation, at: number, canvas: PropagationCanvas): string[] {
  const grid = renderGrid(propagation, at, canvas)
  const lines = [...grid]
  const spareLines = canvas.height - grid.length
  if (spareLines >= 1) lines.push(canvas.paint('quiet', formatLegend(canvas)))
  if (spareLines - 1 >= minCurveHeight) {
    const height = Math.min(spareLines - 1, maxCurveHeight)
    const total = propagation.nodes.length * propagation.values.length
    lines.push(
      ...renderCurve(propagation.informed, {
        ...canvas,
        height,
        at,
        until: lastChangeTime(propagation),
        total,
        caption: captionFor(propagation),
      }),
    )
  }
  return lines
}

function renderGrid(propagation: Propagation, at: number, canvas: PropagationCanvas): string[] {
  const { nodes } = propagation
  const { width, height, paint, symbols } = canvas
  const labelWidth = Math.max(...nodes.map((node) => stringWidth(node))) + 1
  const perRow = rowLength(nodes.length, width - labelWidth, Math.max(1, height - minCurveHeight - 1))
  const lines: string[] = []
  for (let first = 0; first < nodes.length; first += perRow) {
    const row = nodes.slice(first, first + perRow)
    const remaining = nodes.length - first
    if (lines.length === height - 1 && remaining > perRow) {
      lines.push(paint('quiet', `${symbols.ellipsis} ${remaining} more nodes`))
      break
    }
    const cells = row.map((node) => renderCell(propagation, node, at, canvas)).join('')
    lines.push((padEnd(row[0] ?? '', labelWidth) + cells).trimEnd())
  }
  return lines
}

/** The smallest multiple of ten that fits the nodes in `rows`, capped by the width. */
function rowLength(nodes: number, width: number, rows: number): number {
  const maxLength = Math.max(1, Math.floor(width / cellWidth))
  for (let length = 10; length <= maxLength; length += 10)
    if (Math.ceil(nodes / length) <= rows) return length
  return maxLength
}

function renderCell(
  propagation: Propagation,
  node: string,
  at: number,
  { since, paint, symbols }: PropagationCanvas,
): string {
  const { values } = propagation
  const known = values
    .map((value) => presenceAt(value, node, at))
    .filter((interval) => interval !== undefined)
  const fresh = known.some(({ from }) => from > since)
  const state = healthAt(propagation, node, at)
  if (state !== 'up') return paint('bad', `${state === 'down' ? symbols.failed : symbols.pause} `)
  const text = pickShade(known.length / values.length, symbols.shades) + (fresh ? symbols.fresh : ' ')
  return fresh ? paint('fresh', text) : text
}

/** The lightest and darkest shades are reserved for exactly none and exactly all. */
function pickShade(fraction: number, shades: readonly string[]): string {
  const last = shades.length - 1
  if (fraction === 0 || fraction === 1) return shades[fraction * last] ?? ''
  return shades[Math.min(last - 1, 1 + Math.floor(fraction * (last - 1)))] ?? ''
}

const cellWidth = 2
const minCurveHeight = 3
const maxCurveHeight = 9

function formatLegend({ symbols: { shades, fresh, failed } }: PropagationCanvas): string {
  return `none ${shades.join('')} all   ${fresh} new   ${failed} down`
}

function captionFor({ values }: Propagation): string {
  return values.length === 1 ? 'nodes that know it' : 'values known, over all nodes'
}
