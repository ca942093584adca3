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

/** More nodes than this are shown by shade: a table of them is no longer read, only scrolled. */
const mostRows = 40

/**
 * The state of a run at simulated moment `at`: which node knows which value, since when and from whom. Many nodes,
 * or little room, make it a map of shades above the curve of how much is known.
 */
export function renderPropagation(
  propagation: Propagation,
  at: number,
  { since = Number.POSITIVE_INFINITY, ...canvas }: Canvas & { since?: number },
): string[] {
  const { width, height, paint, symbols } = canvas
  const title = formatPropagationSummary(propagation, at, symbols, width)
  const lines = [paint('strong', title), ...body(propagation, at, { ...canvas, height: height - 1, since })]
  return lines.slice(0, Math.max(0, height)).map((line) => truncate(line, width, symbols.ellipsis))
}

function body(propagation: Propagation, at: number, canvas: PropagationCanvas): string[] {
  if (propagation.values.length === 0) return [noValues]
  const table =
    propagation.nodes.length <= mostRows ? renderPropagationTable(propagation, at, canvas) : undefined
  return table ?? renderHeatMap(propagation, at, canvas)
}

/** The same state in one line, without the parts that have no room: what a screen reader says instead of the table. */
export function formatPropagationSummary(
  propagation: Propagation,
  at: number,
  { separator }: Symbols,
  width = Number.POSITIVE_INFINITY,
): string {
  const cuts = propagation.partitions
    .filter(({ from, to }) => from <= at && at < to)
    .map(({ name }) => [`cut: ${name}`])
  // Each part in the wordings it may have, the fullest first.
  const parts = [whoKnows(propagation, at), ...cuts, [pluralize(countSendsUntil(propagation, at), 'message')]]
  return parts.reduce(
    (line, wordings) => {
      const longer = wordings.map((wording) => `${line}${separator}${wording}`)
      return longer.find((candidate) => stringWidth(candidate) <= width) ?? line
    },
    `at ${formatDuration(Math.round(at))}`,
  )
}

function whoKnows(propagation: Propagation, at: number): string[] {
  const { nodes, values } = propagation
  const begun = valuesAt(propagation, at)
  const [only] = values
  if (only === undefined) return []
  if (begun.length === 0) return [nothingYet]
  const share = `${nodes.filter((node) => begun.every((value) => presenceAt(value, node, at))).length} of`
  const known =
    values.length === 1
      ? sanitize(JSON.stringify(only.value))
      : `${formatAllOf(begun.length, 'value')}${begun.length < values.length ? ' so far' : ''}`
  const verb = nodes.length === 1 ? 'knows' : 'know'
  return [
    `${share} ${pluralize(nodes.length, 'node')} ${verb} ${known}`,
    `${share} ${nodes.length} ${verb} all`,
  ]
}

const noValues = 'No client wrote a value in this run, so there is nothing to spread.'
const nothingYet = 'no value written yet'
