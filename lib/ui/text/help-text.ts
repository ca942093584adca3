import stringWidth from 'string-width'
import { markerStyles } from './network/legend.ts'
import type { RenderOptions } from './render-options.ts'
import { padEnd, padStart, wrapPlain } from './text.ts'

/** Only `label` may contain ANSI styles. */
type HelpRow = { label: string; text: string; isDisabled?: boolean }

export type HelpSection = { title: string; rows: HelpRow[] }

const minTwoColumnWidth = 100
const columnGap = 4

/** The sections in order, in one column or in two of similar height. */
export function renderHelp(sections: HelpSection[], style: RenderOptions): string[] {
  const isWide = style.width >= minTwoColumnWidth
  const width = isWide ? Math.floor((style.width - columnGap) / 2) : style.width
  const renderColumn = (column: HelpSection[]) => {
    const labelWidth = Math.max(...column.flatMap(({ rows }) => rows.map(({ label }) => stringWidth(label))))
    return column
      .flatMap((section) => ['', ...renderSection(section, labelWidth, { ...style, width })])
      .slice(1)
  }
  if (!isWide) return renderColumn(sections)
  const countRows = (column: HelpSection[]) => column.reduce((sum, { rows }) => sum + rows.length + 2, 0)
  const heights = sections.map((_, index) =>
    Math.max(countRows(sections.slice(0, index + 1)), countRows(sections.slice(index + 1))),
  )
  const split = heights.indexOf(Math.min(...heights)) + 1
  const [left, right] = [renderColumn(sections.slice(0, split)), renderColumn(sections.slice(split))]
  const height = Math.max(left.length, right.length)
  return Array.from(
    { length: height },
    (_, row) => padEnd(left[row] ?? '', width + columnGap) + (right[row] ?? ''),
  )
}

function renderSection(
  { title, rows }: HelpSection,
  labelWidth: number,
  { width, paint, symbols }: RenderOptions,
) {
  const heading = `${paint('strong', title)} ${paint('quiet', symbols.rule.repeat(Math.max(0, width - title.length - 1)))}`
  const lines = rows.flatMap(({ label, text, isDisabled }) =>
    wrapPlain(text, width - labelWidth - 2).map(
      (line, index) =>
        `${padStart(index === 0 ? label : '', labelWidth)}  ${isDisabled ? paint('quiet', line) : line}`,
    ),
  )
  return [heading, ...lines]
}

/** Unaligned and unwrapped, for screen readers. */
export function describeHelpSection({ title, rows }: HelpSection): string[] {
  return [title, ...rows.map(({ label, text }) => `${label}: ${text}`)]
}

/** The status glyphs that the screens share. */
export function listStatusGlyphs({ paint, symbols }: Omit<RenderOptions, 'width'>): HelpRow[] {
  return [
    { label: `${paint('good', symbols.passed)} ${paint('bad', symbols.failed)}`, text: 'Passed, failed' },
    {
      label: paint('star', `${symbols.star} ${symbols.noStar}`),
      text: 'Star earned, not earned',
    },
    { label: `${symbols.empty} ${symbols.skipped}`, text: 'Not graded yet, skipped' },
  ]
}

const runGlyphs = {
  origin: 'Origin: a client wrote the value here',
  present: 'The node has the value',
  fresh: 'The node just learned the value',
  pending: "The node doesn't have the latest value yet",
  never: 'Missing: the node lacks a value it should have',
  forgot: 'The node no longer has the value',
  removed: 'A client removed the value from the set',
  lost: 'The message was dropped',
  unsent: 'A needed message was never sent',
  stray: "The message went to a node that isn't a neighbor",
  partition: 'The link is partitioned',
  down: 'The node is down',
  paused: 'The node is paused',
}

/** The glyphs of the run screen's table, diagrams and timeline. */
export function listRunGlyphs({
  paint,
  symbols: { network, executed },
}: Omit<RenderOptions, 'width'>): HelpRow[] {
  const names = Object.keys(runGlyphs) as (keyof typeof runGlyphs)[]
  return [
    ...names.map((name) => ({ label: paint(markerStyles[name].tone, network[name]), text: runGlyphs[name] })),
    { label: paint('warn', network.arrowheads.right), text: 'The message is in flight' },
    { label: paint('warn', network.suspect), text: 'The member is suspected' },
    { label: paint('accent', '&'), text: 'The key has siblings (concurrent values)' },
    { label: paint('good', executed), text: 'The line ran in this step' },
  ]
}
