import type { RenderOptions } from '../../../render/format/render-options.ts'
import { measureWidth, padEnd, padStart, wrapPlain } from '../../../render/format/text.ts'

/** Only `label` may contain ANSI styles. */
type HelpRow = { label: string; text: string }

const columnGap = 2

/** Puts the glyphs beside the keys if they fit, and otherwise below them. */
export function renderHelp(keys: HelpRow[], glyphs: HelpRow[], width: number): string[] {
  const left = renderRows(keys, width)
  const right = renderRows(glyphs, width)
  const leftWidth = measureWidest(left) + columnGap
  if (leftWidth + measureWidest(right) > width) return [...left, '', ...right]
  return Array.from(
    { length: Math.max(left.length, right.length) },
    (_, row) => padEnd(left[row] ?? '', leftWidth) + (right[row] ?? ''),
  )
}

const measureWidest = (lines: string[]) => Math.max(...lines.map((line) => measureWidth(line)))

function renderRows(rows: HelpRow[], width: number): string[] {
  const labelWidth = measureWidest(rows.map(({ label }) => label))
  return rows.flatMap(({ label, text }) =>
    wrapPlain(text, width - labelWidth - 2).map(
      (line, index) => `${padStart(index === 0 ? label : '', labelWidth)}  ${line}`,
    ),
  )
}

/** The status glyphs that the screens share. */
export function listStatusGlyphs({ paint, symbols }: Omit<RenderOptions, 'width'>): HelpRow[] {
  return [
    { label: `${paint('good', symbols.passed)} ${paint('bad', symbols.failed)}`, text: 'Passed, failed' },
    {
      label: paint('star', `${symbols.star} ${symbols.noStar} ${symbols.challenge}`),
      text: 'Star, no star, challenge',
    },
    { label: `${symbols.empty} ${symbols.skipped}`, text: 'Nothing there, no result' },
  ]
}

/** The glyphs of the run screen's table, pictures and time axis. */
export function listRunGlyphs({ paint, symbols }: Omit<RenderOptions, 'width'>): HelpRow[] {
  const { network, executed } = symbols
  return [
    { label: paint('good', network.origin), text: 'A client wrote it here' },
    { label: paint('good', network.present), text: 'Has it (green if correct)' },
    { label: paint('warn', network.stale), text: 'Out of date' },
    { label: paint('warn', network.suspect), text: 'Suspected' },
    { label: `${network.down} ${network.paused}`, text: 'Node down, paused' },
    { label: paint('bad', network.lost), text: 'Message dropped' },
    { label: paint('warn', network.partition), text: 'Partition' },
    { label: paint('accent', executed), text: 'The line ran' },
  ]
}
