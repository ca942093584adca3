import type { FrameCell, TableFrame } from '../../analysis/table/frame.ts'
import type { Tone } from './paint.ts'
import type { Symbols } from './symbols.ts'

// How a cell looks, in the terminal and in the browser. It can't import anything that needs Node.js.

export const unreadableGlyph = '!'

const stateLabels: Record<NonNullable<FrameCell['state']>, string> = {
  unreadable: "couldn't be read",
  down: 'down',
  paused: 'paused',
  suspect: 'suspected',
  stale: 'out of date',
  origin: 'written here',
  present: 'has it',
  absent: "doesn't have it",
}

export function getGlyph(
  { state, status, character }: FrameCell,
  symbols: Symbols,
  isCompact = false,
): string {
  if (state === undefined) return ''
  if (status === 'wrong') return symbols.failed
  if (isCompact && character) return character
  if (state === 'unreadable') return unreadableGlyph
  return state === 'absent' ? symbols.empty : symbols.network[state]
}

/** No state is green in itself. Only a correct one is. */
export function getTone({ state, status }: FrameCell): Tone | undefined {
  if (status !== 'pending') return status && (status === 'correct' ? 'good' : 'bad')
  if (state === 'stale' || state === 'suspect') return 'warn'
  return state === 'origin' || state === 'present' ? 'accent' : 'quiet'
}

/** The cell in words, for screen readers. */
export function describeCell({ state, status, text, detail }: FrameCell): string {
  const verdict = state && status !== 'pending' && status && `(${status})`
  return [state && stateLabels[state], text, detail, verdict].filter(Boolean).join(' ')
}

/** Explains only the glyphs of these cells, starting with those that are the hardest to guess. */
export function explainGlyphs(cells: FrameCell[], symbols: Symbols): string[] {
  return Object.entries(stateLabels).flatMap(([name, label]) => {
    const example = cells.find(({ state, status }) => state === name && status !== 'wrong')
    return example ? `${getGlyph(example, symbols)} ${label}` : []
  })
}

/** A cross needs no entry, because the headline explains it. */
export function listLegendEntries(
  { partition, caption, rows, columns, isCompact }: TableFrame,
  symbols: Symbols,
): string[] {
  const lines = [...rows, ...columns]
  const isDivided = lines.some(({ divider }) => divider === 'cut')
  const paused = lines.filter(({ isPaused }) => isPaused).map(({ label }) => label)
  const cells = rows.flatMap((row) => row.cells).filter(({ character }) => !(isCompact && character))
  return [
    ...(partition ? [isDivided ? `${symbols.network.partition} ${partition}` : partition] : []),
    ...(paused.length > 0 ? [`${symbols.network.paused} ${paused.join(', ')} paused`] : []),
    ...(caption ? [caption] : []),
    ...explainGlyphs(cells, symbols),
  ]
}
