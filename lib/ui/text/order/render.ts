import type { MessageStep, OrderQuestion } from '../../../simulator/trace/causality.ts'
import { Plotter } from '../network/plotter.ts'
import type { Canvas } from '../render-options.ts'
import { summarizeBody } from '../space-time/events.ts'
import { formatExactTime } from '../space-time/row.ts'
import { padEnd, padStart, sanitize, truncate } from '../text.ts'
import { chooseColumnOrder, findMessageRows } from './columns.ts'

const timeWidth = 10
const [maxGap, minGap] = [22, 5]
const textWidth = 42

/** Draws a Lamport diagram with time running downward. Highlights the causal path once the quiz is answered. */
export function renderOrderDiagram(
  { excerpt, a, b, causalPath = [] }: OrderQuestion,
  isAnswered: boolean,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const names = chooseColumnOrder(excerpt)
  const gap = Math.max(minGap, Math.min(maxGap, Math.floor((width - timeWidth - textWidth) / names.length)))
  const rowHeight = Math.max(1, Math.floor((height - 2) / Math.max(1, excerpt.length - 1)))
  const plotter = new Plotter(names.length * gap, (excerpt.length - 1) * rowHeight + 1, symbols)
  const positionOf = (index: number) => ({
    x: names.indexOf(excerpt[index]?.participant ?? '') * gap,
    y: index * rowHeight,
  })
  const letters = { [a]: 'A', [b]: 'B' }
  const isOnPath = (index: number) => isAnswered && causalPath.includes(index)
  for (const x of names.keys())
    for (let y = 0; y <= (excerpt.length - 1) * rowHeight; y++)
      plotter.write({ x: x * gap, y }, symbols.axis.vertical, 'quiet')
  for (const { sendRow, deliverRow } of findMessageRows(excerpt)) {
    const isHighlighted = isOnPath(sendRow) && isOnPath(deliverRow)
    const tone = isHighlighted ? 'fresh' : 'accent'
    const [from, to] = [positionOf(sendRow), positionOf(deliverRow)]
    const tip = { x: to.x - Math.sign(to.x - from.x), y: to.y }
    plotter.drawLine(from, tip, 'used', tone)
    plotter.write(tip, symbols.network.arrowheads[to.x > from.x ? 'right' : 'left'], tone)
  }
  for (const index of excerpt.keys()) {
    const letter = letters[index]
    const tone = letter === undefined ? (isOnPath(index) ? 'fresh' : undefined) : 'selected'
    plotter.write(positionOf(index), letter ?? symbols.bullet, tone)
  }
  const drawn = plotter.render(paint)
  const heading = ' '.repeat(timeWidth) + names.map((name) => padEnd(name, gap)).join('')
  const lines = drawn.map((line, y) => {
    const step = y % rowHeight === 0 ? excerpt[y / rowHeight] : undefined
    if (step === undefined) return ' '.repeat(timeWidth) + line
    const time = paint('quiet', `${padStart(formatExactTime(step.event.at), timeWidth - 2)}  `)
    const letter = letters[y / rowHeight]
    const caption = letter
      ? `${paint('selected', letter)} ${paint('strong', describeStep(step))}`
      : `  ${describeStep(step)}`
    return time + padEnd(line, (names.length - 1) * gap + minGap) + caption
  })
  return [paint('strong', heading.trimEnd()), ...lines].map((line) => truncate(line, width, symbols.ellipsis))
}

/** The diagram as sentences, for screen readers. */
export function describeOrderDiagram({ excerpt, a, b }: OrderQuestion): string[] {
  return excerpt.map((step, index) => {
    const letter = index === a ? 'A: ' : index === b ? 'B: ' : ''
    return `${letter}At ${formatExactTime(step.event.at)}, ${describeStep(step)}.`
  })
}

function describeStep({ participant, event, body }: MessageStep): string {
  const summary = sanitize(summarizeBody(body)).replaceAll('\n', ' ')
  return event.kind === 'send'
    ? `${participant} sends to ${event.dest}: ${summary}`
    : `${participant} receives from ${event.src}: ${summary}`
}
