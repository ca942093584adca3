import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import { makeNonBreaking, truncate, wrap } from '../text.ts'
import type { CellState, PropagationCell, PropagationModel } from './model.ts'

/** From widest to narrowest: "● 20 ms", "● 20", "● " and "●". */
export type CellDensity = 'text' | 'short' | 'spaced' | 'packed'

export const isGlyphOnly = (density: CellDensity) => density === 'spaced' || density === 'packed'

const appearances: Record<CellState, { tone: Tone; glyph(symbols: Symbols): string }> = {
  origin: { tone: 'accent', glyph: ({ network }) => network.origin },
  present: { tone: 'good', glyph: ({ network }) => network.present },
  absent: { tone: 'quiet', glyph: ({ empty }) => empty },
  'in flight': { tone: 'warn', glyph: ({ network }) => network.arrowheads.right },
  dropped: { tone: 'bad', glyph: ({ network }) => network.lost },
  removed: { tone: 'accent', glyph: ({ network }) => network.forgot },
  forgotten: { tone: 'bad', glyph: ({ network }) => network.forgot },
  siblings: { tone: 'accent', glyph: () => '&' },
  stale: { tone: 'warn', glyph: ({ network }) => network.pending },
  alive: { tone: 'good', glyph: ({ network }) => network.present },
  suspect: { tone: 'warn', glyph: ({ shades }) => shades[1] ?? '' },
  down: { tone: 'bad', glyph: ({ network }) => network.down },
}

/** A cell's text and color. A cell that changed after `since` flashes. */
export function styleCell(
  { state, text = state === 'absent' ? '' : state, shortText = '', changedAt }: PropagationCell,
  {
    density,
    since,
    width,
    symbols,
  }: { density: CellDensity; since: number; width: number; symbols: Symbols },
): { text: string; tone: Tone } {
  const isNew = (state === 'present' || state === 'alive') && changedAt !== undefined && changedAt > since
  const glyph = isNew ? symbols.network.fresh : appearances[state].glyph(symbols)
  const tone = isNew ? 'fresh' : appearances[state].tone
  if (isGlyphOnly(density)) return { text: glyph, tone }
  const label = truncate(density === 'text' ? text : shortText, width - 2, symbols.ellipsis)
  return { text: `${glyph} ${label}`.trimEnd(), tone }
}

export function renderLegend(
  { legend, shortTextLegend }: PropagationModel,
  density: CellDensity,
  { paint, symbols, width }: RenderOptions,
): string[] {
  const entries = legend.flatMap((state) => {
    const { tone, glyph } = appearances[state]
    const entry = `${paint(tone, glyph(symbols))} ${state}`
    if (state !== 'present' && state !== 'alive') return [entry]
    const unit = density === 'short' && shortTextLegend ? ` (${shortTextLegend})` : ''
    return [entry + unit, `${paint('fresh', symbols.network.fresh)} new`]
  })
  return wrap(entries.map(makeNonBreaking).join('  '), width)
}
