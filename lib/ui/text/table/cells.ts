import type { FrameCell, TableFrame } from '../../../grading/table/frame.ts'
import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'

// How a cell looks, in the terminal and in the browser. It can't import anything that needs Node.js.

const stateLabels: Record<NonNullable<FrameCell['state']>, string> = {
  down: 'down',
  suspect: 'suspected',
  stale: 'out of date',
  origin: 'written here',
  present: 'has it',
  absent: "doesn't have it",
}

export function getGlyph({ state, status }: FrameCell, symbols: Symbols): string {
  if (state === undefined) return ''
  if (status === 'wrong') return symbols.failed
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
  return [state && stateLabels[state], text, detail, state && status === 'wrong' && '(wrong)'].filter(Boolean).join(' ')
}

/** Explains only the glyphs on display, starting with those that are the hardest to guess. The headline explains a cross. */
export function listLegendEntries(frame: TableFrame, symbols: Symbols): string[] {
  const { partition, caption, rows, columns, isCompact } = frame
  const lines = [...rows, ...columns]
  const shown = rows.flatMap(({ cells }) => cells).filter((cell) => cell.status !== 'wrong' && !(isCompact && cell.character))
  const states = Object.entries(stateLabels).flatMap(([name, label]) => {
    const example = shown.find(({ state }) => state === name)
    return example ? `${getGlyph(example, symbols)} ${label}` : []
  })
  const isDivided = lines.some(({ divider }) => divider === 'cut')
  const paused = lines.filter(({ isPaused }) => isPaused).map(({ label }) => label)
  return [
    ...(partition ? [isDivided ? `${symbols.network.partition} ${partition}` : partition] : []),
    ...(paused.length > 0 ? [`${symbols.network.paused} ${paused.join(', ')} paused`] : []),
    ...(caption ? [caption] : []),
    ...states,
  ]
}
