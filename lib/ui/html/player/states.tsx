import type { CellState } from '../../models/table/table-model.ts'
import type { PageNodeState } from './run-data.ts'

type State = CellState | PageNodeState

const wrong = { glyph: '✗', tone: 'bad' }

/** Every state has a glyph, so that color is never the only signal. A glyph means the same as in the terminal. */
export const appearances: Record<State, { glyph: string; tone: string; label?: string }> = {
  origin: { glyph: '◆', tone: 'accent' },
  present: { glyph: '●', tone: 'good' },
  'up to date': { glyph: '●', tone: 'good' },
  alive: { glyph: '●', tone: 'good' },
  siblings: { glyph: '&', tone: 'accent' },
  'in flight': { glyph: '»', tone: 'warn' },
  concurrent: { glyph: '≈', tone: 'accent' },
  overwritten: { glyph: '◌', tone: 'warn' },
  stale: { glyph: '◇', tone: 'warn' },
  suspect: { glyph: '?', tone: 'warn' },
  paused: { glyph: '‖', tone: 'warn' },
  lost: wrong,
  resurrected: wrong,
  'wrongly alive': wrong,
  'still listed': wrong,
  'wrongly removed': wrong,
  'wrongly suspected': wrong,
  wrong,
  blamed: { ...wrong, label: 'check failed here' },
  diverged: wrong,
  duplicated: wrong,
  late: { glyph: 'L', tone: 'bad' },
  dropped: { glyph: '×', tone: 'bad' },
  missing: { glyph: '!', tone: 'bad' },
  never: { glyph: '!', tone: 'warn', label: 'not reached in this run' },
  removed: { glyph: '⊖', tone: 'accent' },
  replaced: { glyph: '◇', tone: 'muted', label: 'has another value' },
  forgotten: { glyph: '◌', tone: 'bad' },
  forgot: { glyph: '◌', tone: 'warn', label: 'no longer has it' },
  down: { glyph: '†', tone: 'bad' },
  absent: { glyph: '·', tone: 'muted' },
  pending: { glyph: '·', tone: 'muted', label: 'not yet' },
  up: { glyph: '', tone: 'muted' },
}

/** Lists the states of the whole run, so that it keeps its size during playback. */
export function Legend({ states, extra = [] }: { states: State[]; extra?: string[] }) {
  const used = new Set<string>(states)
  return (
    <ul className="legend">
      {Object.entries(appearances)
        .filter(([state, { glyph }]) => glyph !== '' && used.has(state))
        .map(([state, { glyph, tone, label = state }]) => (
          <li key={state}>
            <b className={tone}>{glyph}</b> {label}
          </li>
        ))}
      {extra.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  )
}
