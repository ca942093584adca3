import { Box, Text } from 'ink'
import type { Tone } from '../../text/paint.ts'
import type { RenderOptions } from '../../text/render-options.ts'
import { Plot } from './plot.tsx'

/** A point on the axis, or an interval if `to` is set. Positions run from 0 to 1. */
export type TimelineMark = { from: number; to?: number; glyph: string; tone: Tone }

type TimelineProps = { startLabel: string; endLabel: string; position: number; marks: TimelineMark[] }

/** A one-row time axis with a cursor. Later marks are drawn over earlier ones. */
export function Timeline({ startLabel, endLabel, position, marks }: TimelineProps) {
  return (
    <Box height={1} flexShrink={0} paddingX={1} columnGap={1} aria-hidden>
      <Text>{startLabel}</Text>
      <Plot draw={(canvas) => [drawAxis(position, marks, canvas)]} />
      <Text>{endLabel}</Text>
    </Box>
  )
}

function drawAxis(position: number, marks: TimelineMark[], { width, paint, symbols }: RenderOptions): string {
  // The brackets around the cursor take two columns.
  const length = Math.max(1, width - 2)
  const toColumn = (fraction: number) => Math.round(fraction * (length - 1))
  const cursor = toColumn(position)
  const cells = Array<string>(length)
    .fill(paint('quiet', symbols.rule))
    .fill(paint('accent', symbols.span), 0, cursor + 1)
  for (const { from, to = from, glyph, tone } of marks)
    cells.fill(paint(tone, glyph), toColumn(from), toColumn(to) + 1)
  return cells.with(cursor, paint('strong', `[${cells[cursor]}]`)).join('')
}
