import { formatMetric } from '../../../grading/checks/format.ts'
import type { ReachCurve } from '../../../theory/reach-curves.ts'
import type { Tone } from '../paint.ts'
import type { Canvas } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'

/** What the curves stand over: the fanout, or by how much it exceeds the logarithm of the number of nodes. */
export type ReachChartAxis = 'K' | 'K - ln N'

/** Both begin where nobody is sure to be reached, and are as wide as each other, so that a curve keeps its shape. */
const beginnings: { [A in ReachChartAxis]: number } = { K: 1, 'K - ln N': -4 }
const span = 13
const widest = 5 * span + 1
/** Lines that are no part of the plot: the names, the axis and its numbers. */
const around = 3

/** The chance that everybody is reached, from none at the bottom to 1 at the top: a sign for each K, dots in between. */
export function renderReachChart(
  curves: readonly ReachCurve[],
  across: ReachChartAxis,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const columns = Math.min(widest, width - 2)
  const rows = height - around
  const from = beginnings[across]
  const cells = Array.from({ length: rows }, () => new Array<string>(columns).fill(' '))
  const put = (x: number, chance: number, sign: string) => {
    const line = cells[Math.round((1 - chance) * (rows - 1))]
    const column = Math.round(((x - from) / span) * (columns - 1))
    if (line !== undefined && column >= 0 && column < columns) line[column] = sign
  }
  const looks = looksOf(symbols)
  const placed = curves.map(({ nodes, probabilities }, index) => ({
    ...{ chances: probabilities, look: looks[index % looks.length] as Look },
    first: across === 'K' ? 1 : 1 - Math.log(nodes),
  }))
  for (const { chances, first } of placed) {
    for (const [index, chance] of chances.entries()) {
      const next = chances[index + 1] ?? chance
      for (let part = 0; part < 1; part += 1 / 16)
        put(first + index + part, chance + part * (next - chance), symbols.empty)
    }
  }
  for (const { chances, first, look } of placed)
    for (const [index, chance] of chances.entries()) put(first + index, chance, paint(look.tone, look.sign))
  const names = curves.map(({ nodes }, index) => {
    const { tone, sign } = looks[index % looks.length] as Look
    return `${paint(tone, sign)} ${formatMetric(nodes)}`
  })
  return [
    `P(all) by ${across}: ${names.join('  ')}`,
    ...cells.map((line, row) => `${row === 0 ? 1 : ' '}${symbols.axis.vertical}${line.join('').trimEnd()}`),
    `0${symbols.axis.corner}${symbols.axis.horizontal.repeat(columns)}`,
    paint('quiet', `  ${numbers(from, columns, width - 2)}`),
  ]
}

type Look = { sign: string; tone: Tone }

/** Signs that are told apart without their colours. */
function looksOf({ network }: Symbols): Look[] {
  return [
    { sign: network.waits, tone: 'good' },
    { sign: network.origin, tone: 'gold' },
    { sign: network.knows, tone: 'accent' },
  ]
}

/** Whole numbers below their columns: every one, or every second where they are close together. */
function numbers(from: number, columns: number, room: number): string {
  let line = ''
  for (let step = 0; step <= span; step += columns > 4 * span ? 1 : 2) {
    const text = formatMetric(from + step)
    const column = Math.round((step / span) * (columns - 1))
    if (column + text.length <= room) line = line.padEnd(column) + text
  }
  return line
}
