import type { MessageStep, OrderQuestion } from '../../../simulator/trace/causality.ts'
import { Plotter } from '../network/plotter.ts'
import type { Canvas } from '../render-options.ts'
import { summarizeBody } from '../space-time/events.ts'
import { formatExactTime } from '../space-time/row.ts'
import { padEnd, padStart, sanitize, truncate } from '../text.ts'
import { chooseColumnOrder, findMessageRows } from './columns.ts'

const timeWidth = 10
const [maxGap, minGap] = [10, 5]
const textWidth = 34

/** Draws a Lamport diagram with time running downward. Highlights the causal path once the quiz is answered. */
export function renderOrderDiagram(
  { excerpt, a, b, causalPath = [] }: OrderQuestion,
  isAnswered: boolean,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const names = chooseColumnOrder(excerpt)
  const gap = Math.max(minGap, Math.min(maxGap, Math.floor((width - timeWidth - textWidth) / names.length)))
  const rowHeight = Math.max(1, Math.min(3, Math.floor((height - 1) / excerpt.length)))
  const plotter = new Plotter(names.length * gap, (excerpt.length - 1) * rowHeight + 1, symbols)
  const positionOf = (index: number) => ({
    x: names.indexOf(excerpt[index]?.participant ?? '') * gap,
    y: index * rowHeight,
  })
  const isOnPath = (index: number) => isAnswered && causalPath.includes(index)
  for (const x of names.keys())
    for (let y = 0; y <= (excerpt.length - 1) * rowHeight; y++)
      plotter.write({ x: x * gap, y }, symbols.axis.vertical, 'quiet')
  for (const { sendRow, deliverRow } of findMessageRows(excerpt)) {
    const isHighlighted = isOnPath(sendRow) && isOnPath(deliverRow)
    plotter.drawLine(positionOf(sendRow), positionOf(deliverRow), 'used', isHighlighted ? 'fresh' : 'accent')
  }
  for (const index of excerpt.keys()) {
    const letter = index === a ? 'A' : index === b ? 'B' : undefined
    const tone = letter === undefined ? (isOnPath(index) ? 'fresh' : undefined) : 'selected'
    plotter.write(positionOf(index), letter ?? symbols.bullet, tone)
  }
  const drawn = plotter.render(paint)
  const heading = ' '.repeat(timeWidth) + names.map((name) => padEnd(name, gap)).join('')
  const lines = drawn.map((line, y) => {
    const step = y % rowHeight === 0 ? excerpt[y / rowHeight] : undefined
    if (step === undefined) return ' '.repeat(timeWidth) + line
    const time = paint('quiet', `${padStart(formatExactTime(step.event.at), timeWidth - 2)}  `)
    return `${time}${padEnd(line, names.length * gap)}${describeStep(step)}`
  })
  return [paint('strong', heading.trimEnd()), ...lines].map((line) => truncate(line, width, symbols.ellipsis))
}

/** The diagram as sentences, for screen readers. */
export function describeOrderDiagram({ excerpt, a, b }: OrderQuestion): string[] {
  return excerpt.map((step, index) => {
    const letter = index === a ? 'A: ' : index === b ? 'B: ' : ''
    return `${letter}${step.participant} at ${formatExactTime(step.event.at)}, ${describeStep(step)}.`
  })
}

function describeStep({ event, body }: MessageStep): string {
  const summary = sanitize(summarizeBody(body)).replaceAll('\n', ' ')
  return event.kind === 'send' ? `to ${event.dest}: ${summary}` : `from ${event.src}: ${summary}`
}
