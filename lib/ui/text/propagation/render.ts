import stringWidth from 'string-width'
import { formatAllOf } from '../../../grading/checks/format.ts'
import type { Canvas } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import { formatDuration, pluralize, sanitize, truncate } from '../text.ts'
import { renderHeatMap } from './heat-map.ts'
import {
  countSendsUntil,
  type Propagation,
  type PropagationCanvas,
  presenceAt,
  valuesAt,
} from './propagation.ts'
import { renderPropagationTable } from './table.ts'

const maxTableNodes = 40

/** Shows which nodes have which values at time `at`: as a table if it fits, or else as a heat map. */
export function renderPropagation(
  propagation: Propagation,
  at: number,
  { since = Number.POSITIVE_INFINITY, ...canvas }: Canvas & { since?: number },
): string[] {
  const { width, height, paint, symbols } = canvas
  const title = formatPropagationSummary(propagation, at, symbols, width)
  const lines = [
    paint('strong', title),
    ...renderBody(propagation, at, { ...canvas, height: height - 1, since }),
  ]
  return lines.slice(0, Math.max(0, height)).map((line) => truncate(line, width, symbols.ellipsis))
}

function renderBody(propagation: Propagation, at: number, canvas: PropagationCanvas): string[] {
  if (propagation.values.length === 0)
    return ['No client wrote a value in this run, so there is nothing to spread.']
  const table =
    propagation.nodes.length <= maxTableNodes ? renderPropagationTable(propagation, at, canvas) : undefined
  return table ?? renderHeatMap(propagation, at, canvas)
}

/** A one-line summary, which also replaces the table for screen readers. Omits parts that don't fit. */
export function formatPropagationSummary(
  propagation: Propagation,
  at: number,
  { separator }: Symbols,
  width = Number.POSITIVE_INFINITY,
): string {
  const partitions = propagation.partitions
    .filter(({ from, to }) => from <= at && at < to)
    .map(({ name }) => [`partition: ${name}`])
  // Each part lists its alternative wordings, longest first.
  const parts = [
    describeCoverage(propagation, at),
    ...partitions,
    [pluralize(countSendsUntil(propagation, at), 'message')],
  ]
  return parts.reduce(
    (line, wordings) => {
      const candidates = wordings.map((wording) => `${line}${separator}${wording}`)
      return candidates.find((candidate) => stringWidth(candidate) <= width) ?? line
    },
    `at ${formatDuration(Math.round(at))}`,
  )
}

function describeCoverage(propagation: Propagation, at: number): string[] {
  const { nodes, values } = propagation
  const existing = valuesAt(propagation, at)
  const [first] = values
  if (first === undefined) return []
  if (existing.length === 0) return ['no value written yet']
  const count = `${nodes.filter((node) => existing.every((value) => presenceAt(value, node, at))).length} of`
  const subject =
    values.length === 1
      ? sanitize(JSON.stringify(first.value))
      : `${formatAllOf(existing.length, 'value')}${existing.length < values.length ? ' so far' : ''}`
  const verb = nodes.length === 1 ? 'knows' : 'know'
  return [
    `${count} ${pluralize(nodes.length, 'node')} ${verb} ${subject}`,
    `${count} ${nodes.length} ${verb} all`,
  ]
}
