import type { Paint, Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { makeNonBreaking, truncate, truncateStart, wrap } from '../../format/text.ts'
import { type CellState, isMark, type PropagationCell } from '../../models/table/table-model.ts'

/** From widest to narrowest. `short` omits the longer names of states, and `glyph` omits all text. */
export type CellDensity = 'text' | 'short' | 'glyph'

type Appearance = { tone: Tone; glyph(symbols: Symbols): string }

const wrong: Appearance = { tone: 'alarm', glyph: ({ failed }) => failed }

/** No state is green in itself. `getTone` makes a cell green only if it's correct. */
const appearances: Record<CellState | 'new', Appearance> = {
  lost: wrong,
  resurrected: wrong,
  'wrongly alive': wrong,
  'still listed': wrong,
  'wrongly removed': wrong,
  'wrongly suspected': wrong,
  wrong,
  diverged: wrong,
  duplicated: wrong,
  missing: { tone: 'alarm', glyph: ({ network }) => network.never },
  late: { tone: 'bad', glyph: ({ network }) => network.late },
  origin: { tone: 'accent', glyph: ({ network }) => network.origin },
  present: { tone: 'accent', glyph: ({ network }) => network.present },
  'up to date': { tone: 'accent', glyph: ({ network }) => network.present },
  new: { tone: 'accent', glyph: ({ network }) => network.fresh },
  absent: { tone: 'quiet', glyph: ({ empty }) => empty },
  'in flight': { tone: 'warn', glyph: ({ network }) => network.arrowheads.right },
  dropped: { tone: 'warn', glyph: ({ network }) => network.lost },
  removed: { tone: 'warn', glyph: ({ network }) => network.removed },
  forgotten: { tone: 'warn', glyph: ({ network }) => network.forgot },
  overwritten: { tone: 'warn', glyph: ({ network }) => network.forgot },
  siblings: { tone: 'accent', glyph: () => '&' },
  concurrent: { tone: 'accent', glyph: ({ network }) => network.concurrent },
  stale: { tone: 'warn', glyph: ({ network }) => network.replaced },
  alive: { tone: 'accent', glyph: ({ network }) => network.present },
  suspect: { tone: 'warn', glyph: ({ network }) => network.suspect },
  down: { tone: 'quiet', glyph: ({ network }) => network.down },
}

/** A cell that changed after `since` flashes as new. */
function getAppearanceName({ state, changedAt }: PropagationCell, since: number): CellState | 'new' {
  const isNew =
    ['present', 'up to date', 'alive'].includes(state) && changedAt !== undefined && changedAt > since
  return isNew ? 'new' : state
}

function getTone(cell: PropagationCell, since: number): Tone {
  const name = getAppearanceName(cell, since)
  if (!cell.isCorrect || name === 'origin') return appearances[name].tone
  return name === 'new' ? 'fresh' : 'good'
}

type CellStyle = { density: CellDensity; since: number; width: number; symbols: Symbols }

export function styleCell(
  cell: PropagationCell,
  { density, since, width, symbols }: CellStyle,
): { glyph: string; label: string; tone: Tone } {
  const { state, text = state === 'absent' ? '' : state, shortText = '' } = cell
  const { glyph } = appearances[getAppearanceName(cell, since)]
  const tone = getTone(cell, since)
  if (density === 'glyph') return { glyph: glyph(symbols), label: '', tone }
  // The legend names the state, and half of that name would only confuse.
  if (density === 'text' && cell.text === undefined && text.length > width - 2)
    return { glyph: glyph(symbols), label: '', tone }
  // Stored values tend to differ at the end. Wide characters can make that too long as well.
  const ending = truncateStart(density === 'text' ? text : shortText, width - 2, symbols.ellipsis)
  return { glyph: glyph(symbols), label: truncate(ending, width - 2, symbols.ellipsis), tone }
}

/** Whether the cell's full text makes a legend entry redundant. */
export function namesItsState({ state, text }: PropagationCell): boolean {
  return isMark(state) || (text === undefined && ['origin', 'down', 'removed'].includes(state))
}

/** Explains only the glyphs that these cells use, and then adds the `extra` entries. */
export function renderLegend(
  cells: PropagationCell[],
  since: number,
  { paint, symbols, width }: RenderOptions,
  extra: string[] = [],
): string[] {
  const examples = new Map<string, PropagationCell>(
    cells.map((cell) => [getAppearanceName(cell, since), cell]),
  )
  const entries = Object.entries(appearances).flatMap(([name, { glyph }]) => {
    const cell = examples.get(name)
    const label = name === 'absent' && !cell?.isCorrect ? 'not yet' : name
    return cell ? `${paint(getTone(cell, since), glyph(symbols))} ${label}` : []
  })
  return wrap([...entries, ...extra].map(makeNonBreaking).join('  '), width)
}

/** Ink's render time grows with the number of escape sequences, so neighbors of one color share them. */
export function paintSpans(parts: { tone: Tone | undefined; text: string }[], paint: Paint): string {
  const spans: typeof parts = []
  for (const { tone, text } of parts) {
    const last = spans.at(-1)
    if (last && last.tone === tone) last.text += text
    else spans.push({ tone, text })
  }
  return spans.map(({ tone, text }) => (tone ? paint(tone, text) : text)).join('')
}
