import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, padEnd, padStart, wrapPlain } from '../../format/text.ts'

/** Only `label` may contain ANSI styles. */
type HelpRow = { label: string; text: string }

const columnGap = 2

/** Puts the glyphs beside the keys if they fit, and otherwise below them. */
export function renderHelp(keys: HelpRow[], glyphs: HelpRow[], width: number): string[] {
  const [left, right] = [renderRows(keys, width), renderRows(glyphs, width)]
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
      text: 'Star earned, missed; challenge',
    },
    { label: `${symbols.empty} ${symbols.skipped}`, text: 'Nothing yet, skipped' },
  ]
}

const runGlyphs = {
  origin: { tone: 'accent', text: 'A client wrote the value here' },
  present: { tone: 'accent', text: 'The node has the value' },
  fresh: { tone: 'title', text: 'The node just learned the value' },
  pending: { tone: 'quiet', text: "The latest value hasn't arrived" },
  forgot: { tone: 'warn', text: 'The node lost the value' },
  removed: { tone: 'quiet', text: 'The node removed the value' },
  replaced: { tone: 'quiet', text: 'The node has another value' },
  lost: { tone: 'bad', text: 'The message was dropped' },
  unsent: { tone: 'bad', text: 'A needed message is missing' },
  partition: { tone: 'warn', text: 'The link is partitioned' },
} as const

/** The glyphs of the run screen's table, diagrams and timeline. */
export function listRunGlyphs({
  paint,
  symbols: { network, executed, partlyExecuted },
}: Omit<RenderOptions, 'width'>): HelpRow[] {
  const names = Object.keys(runGlyphs) as (keyof typeof runGlyphs)[]
  return [
    ...names.map((name) => ({
      label: paint(runGlyphs[name].tone, network[name]),
      text: runGlyphs[name].text,
    })),
    { label: paint('bad', `${network.never} ${network.late}`), text: 'The value is missing, late' },
    { label: `${network.down} ${network.paused}`, text: 'The node is down, paused' },
    { label: paint('warn', network.arrowheads.right), text: 'The message is in flight' },
    { label: paint('warn', network.suspect), text: 'The member is suspected' },
    { label: paint('accent', `& ${network.concurrent}`), text: 'All concurrent values, only some' },
    { label: paint('accent', `${executed} ${partlyExecuted}`), text: 'The line ran, partly ran' },
  ]
}
