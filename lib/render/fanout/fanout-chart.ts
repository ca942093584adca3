// The probability of missing a node by fanout. The scale is logarithmic, because each further peer divides it.

import { clamp, range } from 'es-toolkit/math'
import type { FanoutResults } from '../../demos/fanout/calculate.ts'
import type { SampledReach } from '../../demos/fanout/monte-carlo.ts'
import { straddlesTarget } from '../../demos/fanout/search.ts'
import { meetsTarget } from '../../theory/minimum-fanout.ts'
import { pickLevelGlyph } from '../chart/level-glyph.ts'
import type { Canvas } from '../format/render-options.ts'
import { wrapSimple } from '../format/simple-line.ts'
import { type Symbols, screenReaderSymbols } from '../format/symbols.ts'

/** `isBound` means that the sample had too few misses for an estimate, so `pMiss` is only an upper bound. */
type Bar = { fanout: number; pMiss: number; isBound: boolean; label: string; verdict: keyof typeof verdicts }

const verdicts = {
  enough: { tone: 'good', words: 'enough' },
  short: { tone: 'bad', words: 'not enough' },
  unsure: { tone: 'strong', words: 'too close to tell' },
} as const

const labelWidth = 'target'.length
const maxSlotWidth = 16
/** The fanouts and the probabilities. A log scale has no 0 to draw a baseline at. */
const reservedRows = 2
/** A deeper scale would squeeze the target against the top. */
const maxNinesPastTarget = 10
/** With fewer, chance alone often makes a larger fanout look worse. */
const minSampledMisses = 5

/** A miss probability of 0.001 is three nines. */
const countNines = (pMiss: number): number => -Math.log10(pMiss)

export function nameFanoutChart({ query }: FanoutResults): string {
  return `P(some missed), log scale, target ${formatAllowedMiss(query.target)}`
}

/** One bar per fanout, with the answer in brackets. The target must be above 0 and below 1, as the form's is. */
export function renderFanoutChart(results: FanoutResults, canvas: Canvas): string[] {
  const { width, height, paint, symbols } = canvas
  const { fanout: answer, isMet, query } = results
  const candidates = listBars(results)
  if (symbols === screenReaderSymbols)
    return candidates.map(
      ({ fanout, label, verdict }) => `K = ${fanout}: ${label}, ${verdicts[verdict].words}`,
    )
  const marks = { enough: symbols.passed, short: symbols.failed, unsure: '?' }
  const nameBar = ({ fanout, verdict }: Bar): string =>
    `${isMet && fanout === answer ? `[${fanout}]` : fanout} ${marks[verdict]}`
  const plotWidth = width - labelWidth - 2
  const minSlotWidth = 1 + Math.max(...candidates.flatMap((bar) => [bar.label.length, nameBar(bar).length]))
  // If the labels don't all fit, the fanouts farthest from the answer go.
  const bars = candidates
    .toSorted((a, b) => Math.abs(a.fanout - answer) - Math.abs(b.fanout - answer))
    .slice(0, Math.max(1, Math.floor(plotWidth / minSlotWidth)))
    .sort((a, b) => a.fanout - b.fanout)
  const slotWidth = clamp(Math.floor(plotWidth / bars.length), 2, maxSlotWidth)
  const scale = fitScale(bars, query.target, Math.max(2, height - reservedRows))
  const center = (text: string, fill = ' ', styled = text): string => {
    const margin = Math.max(0, slotWidth - text.length) / 2
    return fill.repeat(Math.floor(margin)) + styled + fill.repeat(Math.ceil(margin))
  }
  const renderRow = (label: string, edge: string, renderSlot: (bar: Bar) => string): string =>
    `${label.padStart(labelWidth)} ${edge}${bars.map(renderSlot).join('')}`.trimEnd()
  const plot = Array.from({ length: scale.rows }, (_, row) =>
    renderRow(labelRow(row, scale), symbols.axis.vertical, (bar) => {
      const text = drawCell(bar, row, scale, Math.floor(slotWidth / 2), symbols).trim()
      const fill = row === scale.targetRow ? symbols.dashed : ' '
      return center(text, fill, paint(bar.verdict === 'enough' ? 'good' : 'quiet', text))
    }),
  )
  const legend = `${symbols.arrows.down} Upper bound: too few runs missed a node.`
  return [
    ...plot,
    renderRow('K', ' ', (bar) => paint(verdicts[bar.verdict].tone, center(nameBar(bar)))),
    renderRow('P', ' ', ({ label }) => center(label)),
    ...(bars.some(({ isBound }) => isBound) ? wrapSimple(legend, width) : []),
  ]
}

function listBars({ rows, fanout: answer, isMet, isTooClose, query: { target } }: FanoutResults): Bar[] {
  return rows.map(({ fanout, delivery: { reach } }, index) => {
    const { interval, delivered = 0 } = reach
    const isBound =
      interval !== undefined && reach.pMiss > 0 && interval.trials - delivered < minSampledMisses
    // A further peer never hurts, so a smaller fanout's bound holds too. It may come from a larger sample.
    const lows = rows.slice(0, index + 1).map(({ delivery }) => delivery.reach.interval?.low ?? 0)
    const pMiss = isBound ? 1 - Math.max(...lows) : reach.pMiss
    const isEnough = isMet && fanout >= answer
    const isUnsure =
      (isTooClose && straddlesTarget(reach, target)) || isEnough !== meetsTarget({ pMiss }, target)
    return {
      fanout,
      pMiss,
      isBound,
      label: isBound ? formatBound(pMiss) : formatMiss(reach, target),
      verdict: isUnsure ? 'unsure' : isEnough ? 'enough' : 'short',
    }
  })
}

/** The middle of the top row is a probability of 1, and the middle of `targetRow` is exactly the target. */
type Scale = { rows: number; target: number; targetRow: number; ninesPerRow: number }

function fitScale(bars: Bar[], target: number, rows: number): Scale {
  const targetNines = countNines(1 - target)
  const deepest = Math.max(0, ...bars.filter(({ pMiss }) => pMiss > 0).map(({ pMiss }) => countNines(pMiss)))
  const depth = clamp(deepest, targetNines + 1, targetNines + maxNinesPastTarget)
  const targetRow = Math.max(1, Math.min(rows - 2, Math.floor(((rows - 0.5) * targetNines) / depth)))
  return { rows, target, targetRow, ninesPerRow: targetNines / targetRow }
}

/** Labels each power of ten that is near a row's middle, and otherwise the last row, so that the scale has an end. */
function labelRow(row: number, { rows, targetRow, ninesPerRow }: Scale): string {
  const isPowerOfTen = (at: number): boolean =>
    Math.abs(at * ninesPerRow - Math.round(at * ninesPerRow)) < Math.min(0.15, ninesPerRow / 2)
  if (row === targetRow) return 'target'
  if (isPowerOfTen(row)) return formatRounded(10 ** -Math.round(row * ninesPerRow))
  const isOnlyLabel = row === rows - 1 && !range(targetRow + 1, rows).some(isPowerOfTen)
  return isOnlyLabel ? formatRounded(10 ** (-row * ninesPerRow)) : ''
}

/** An arrow means "somewhere below here": for a bound, or a value off the scale. Only a probability of 0 draws nothing. */
function drawCell(bar: Bar, row: number, scale: Scale, width: number, { arrows, levels }: Symbols): string {
  if (bar.pMiss === 0) return ''
  const top = 0.5 + countNines(bar.pMiss) / scale.ninesPerRow
  if (bar.isBound || top >= scale.rows)
    return row === Math.min(Math.floor(top), scale.rows - 1) ? arrows.down : ''
  const level = (row + 1 - top) * levels.length
  // However narrowly a bar misses the target, it ends above the line.
  const crossesLine = row === scale.targetRow && !meetsTarget(bar, scale.target)
  return pickLevelGlyph(crossesLine ? Math.max(level, levels.length / 2 + 1) : level, levels).repeat(width)
}

/** By default, short enough for five labels in a row. */
function formatRounded(probability: number, digits = probability < 1e-9 ? 1 : 2): string {
  const rounded = Number(probability.toPrecision(digits))
  return rounded > 0 && rounded < 1e-3 ? rounded.toExponential() : String(rounded)
}

/** Nine digits drop the floating-point error, as in 1 - 0.99 = 0.010000000000000009. */
const formatAllowedMiss = (target: number): string => formatRounded(1 - target, 9)

/** A near miss never rounds to the target, or to certainty. */
function formatMiss({ pMiss, pAll, interval }: SampledReach, target: number): string {
  if (pMiss > 0 && pMiss < 1e-99) return '<1e-99'
  if (pMiss > 0.99 && interval) return '~1'
  if (pMiss > 0.99) return pAll > 0 ? '>0.99' : '1'
  const text = formatRounded(pMiss)
  const allowed = formatAllowedMiss(target)
  return Number(text) <= Number(allowed) && !meetsTarget({ pMiss }, target) ? `>${allowed}` : text
}

/** Rounds up, so that the bound still holds. */
function formatBound(bound: number): string {
  const unit = 10 ** Math.floor(Math.log10(bound))
  return `<${formatRounded(Math.ceil(bound / unit) * unit, 1)}`
}
