import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { makeNonBreaking, truncate, truncateStart, wrap } from '../../format/text.ts'
import type { CellState, PropagationCell } from '../../models/table/table-model.ts'

/** From widest to narrowest. `short` omits the longer names of states, and `glyph` omits all text. */
export type CellDensity = 'text' | 'short' | 'glyph'

const appearances: Record<CellState | 'new', { tone: Tone; glyph(symbols: Symbols): string }> = {
  origin: { tone: 'accent', glyph: ({ network }) => network.origin },
  present: { tone: 'good', glyph: ({ network }) => network.present },
  new: { tone: 'fresh', glyph: ({ network }) => network.fresh },
  absent: { tone: 'quiet', glyph: ({ empty }) => empty },
  'in flight': { tone: 'warn', glyph: ({ network }) => network.arrowheads.right },
  dropped: { tone: 'bad', glyph: ({ network }) => network.lost },
  missing: { tone: 'bad', glyph: ({ network }) => network.never },
  unexpected: { tone: 'bad', glyph: ({ network }) => network.unexpected },
  removed: { tone: 'accent', glyph: ({ network }) => network.removed },
  forgotten: { tone: 'bad', glyph: ({ network }) => network.forgot },
  siblings: { tone: 'accent', glyph: () => '&' },
  concurrent: { tone: 'accent', glyph: ({ network }) => network.concurrent },
  differs: { tone: 'warn', glyph: ({ network }) => network.replaced },
  alive: { tone: 'good', glyph: ({ network }) => network.present },
  suspect: { tone: 'warn', glyph: ({ network }) => network.suspect },
  down: { tone: 'bad', glyph: ({ network }) => network.down },
}

/** A cell that changed after `since` flashes as new. */
function getAppearanceName({ state, changedAt }: PropagationCell, since: number): CellState | 'new' {
  const isNew = (state === 'present' || state === 'alive') && changedAt !== undefined && changedAt > since
  return isNew ? 'new' : state
}

type CellStyle = { density: CellDensity; since: number; width: number; symbols: Symbols }

export function styleCell(
  cell: PropagationCell,
  { density, since, width, symbols }: CellStyle,
): { glyph: string; label: string; tone: Tone } {
  const { state, text = state === 'absent' ? '' : state, shortText = '' } = cell
  const { glyph, tone } = appearances[getAppearanceName(cell, since)]
  if (density === 'glyph') return { glyph: glyph(symbols), label: '', tone }
  // Stored values tend to differ at the end. Wide characters can make that too long as well.
  const ending = truncateStart(density === 'text' ? text : shortText, width - 2, symbols.ellipsis)
  return { glyph: glyph(symbols), label: truncate(ending, width - 2, symbols.ellipsis), tone }
}

/** Explains only the glyphs that these cells use. */
export function renderLegend(
  cells: PropagationCell[],
  since: number,
  { paint, symbols, width }: RenderOptions,
): string[] {
  const used = new Set<string>(cells.map((cell) => getAppearanceName(cell, since)))
  const entries = Object.entries(appearances)
    .filter(([name]) => used.has(name))
    .map(([name, { tone, glyph }]) => makeNonBreaking(`${paint(tone, glyph(symbols))} ${name}`))
  return wrap(entries.join('  '), width)
}
