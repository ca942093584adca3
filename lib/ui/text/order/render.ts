import type { MessageStep, OrderQuestion } from '../../../simulator/trace/causality.ts'
import { Plotter } from '../network/plotter.ts'
import type { Canvas } from '../render-options.ts'
import { summarizeBody } from '../space-time/events.ts'
import { formatExactTime } from '../space-time/row.ts'
import { padEnd, padStart, sanitize, truncate } from '../text.ts'
import { chooseColumnOrder, findMessageRows } from './columns.ts'

const timeWidth = 10
/** Columns from one participant to the next: as many as leave room for words. */
const [widestGap, narrowestGap] = [10, 5]
const textRoom = 34

/**
 * Who took part, side by side, time downward, a line for each message that leaves and arrives in part (Lamport's
 * diagram). With `isAnswered` the way that leads from one event to the other stands out.
 */
export function renderOrderDiagram(
  { excerpt, a, b, causalPath = [] }: OrderQuestion,
  isAnswered: boolean,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const names = chooseColumnOrder(excerpt)
  const gap = Math.max(
    narrowestGap,
    Math.min(widestGap, Math.floor((width - timeWidth - textRoom) / names.length)),
  )
  const apart = Math.max(1, Math.min(3, Math.floor((height - 1) / excerpt.length)))
  const plotter = new Plotter(names.length * gap, (excerpt.length - 1) * apart + 1, symbols)
  const spotOf = (index: number) => ({
    x: names.indexOf(excerpt[index]?.participant ?? '') * gap,
    y: index * apart,
  })
  const isOnWay = (index: number) => isAnswered && causalPath.includes(index)
  for (const x of names.keys())
    for (let y = 0; y <= (excerpt.length - 1) * apart; y++)
      plotter.write({ x: x * gap, y }, symbols.axis.vertical, 'quiet')
  for (const { sendRow, deliverRow } of findMessageRows(excerpt)) {
    const leads = isOnWay(sendRow) && isOnWay(deliverRow)
    plotter.drawLine(spotOf(sendRow), spotOf(deliverRow), 'used', leads ? 'fresh' : 'accent')
  }
  for (const index of excerpt.keys()) {
    const letter = index === a ? 'A' : index === b ? 'B' : undefined
    const tone = letter === undefined ? (isOnWay(index) ? 'fresh' : undefined) : 'selected'
    plotter.write(spotOf(index), letter ?? symbols.bullet, tone)
  }
  const drawn = plotter.render(paint)
  const heading = ' '.repeat(timeWidth) + names.map((name) => padEnd(name, gap)).join('')
  const lines = drawn.map((line, y) => {
    const happening = y % apart === 0 ? excerpt[y / apart] : undefined
    if (happening === undefined) return ' '.repeat(timeWidth) + line
    const time = paint('quiet', `${padStart(formatExactTime(happening.event.at), timeWidth - 2)}  `)
    return `${time}${padEnd(line, names.length * gap)}${happeningText(happening)}`
  })
  return [paint('strong', heading.trimEnd()), ...lines].map((line) => truncate(line, width, symbols.ellipsis))
}

/** The same as sentences. */
export function describeOrderDiagram({ excerpt, a, b }: OrderQuestion): string[] {
  return excerpt.map((happening, index) => {
    const letter = index === a ? 'A: ' : index === b ? 'B: ' : ''
    return `${letter}${happening.participant} at ${formatExactTime(happening.event.at)}, ${happeningText(happening)}.`
  })
}

/** What was said and to whom, or by whom. */
function happeningText({ event, body }: MessageStep): string {
  const said = sanitize(summarizeBody(body)).replaceAll('\n', ' ')
  return event.kind === 'send' ? `to ${event.dest}: ${said}` : `from ${event.src}: ${said}`
}
