import { type MembershipEntry, membershipEntryAt } from '../../../grading/checks/membership.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { formatDuration, justify, truncate } from '../../format/text.ts'
import type { MembershipChart } from '../../models/chart/chart-model.ts'
import { formatMemberState, memberStates } from '../../models/chart/membership-chart.ts'
import { healthAt } from '../../../grading/cluster/propagation.ts'

const minBlockWidth = 24

/** One row per node. Splits the rows into side-by-side blocks if they don't fit the height. */
export function renderMembershipChart(
  chart: MembershipChart,
  at: number,
  selected: string,
  canvas: Canvas,
): string[] {
  const { subject, from, to, propagation } = chart
  const { nodes } = propagation
  const others = nodes.filter((node) => node !== subject)
  const { width, height, paint, symbols } = canvas
  const maxRows = height - 2
  if (maxRows < 2 || width < minBlockWidth) return []
  const blocks = Math.min(Math.ceil(nodes.length / maxRows), Math.floor(width / minBlockWidth))
  const capacity = blocks * maxRows - 1
  const skipped = Math.max(0, others.indexOf(selected) + 1 - capacity)
  const visibleNodes = [subject, ...others.slice(skipped, skipped + capacity)]
  const labelWidth = Math.max(...nodes.map(({ length }) => length))
  const columns = Math.floor((width + 1) / blocks) - labelWidth - 2
  const rows = visibleNodes.map(
    (node) =>
      `${paint(node === selected ? 'selected' : 'strong', node.padStart(labelWidth))} ${renderRow(chart, node, at, columns, canvas)}`,
  )
  const blockHeight = Math.ceil(rows.length / blocks)
  const axis =
    ' '.repeat(labelWidth + 1) + justify(formatDuration(from), formatDuration(to), columns, symbols.ellipsis)
  const healthStates = new Set([...propagation.health.values()].flat().map(({ state }) => state))
  const hasCrashed = propagation.health.get(subject)?.some(({ state }) => state === 'down')
  const legend = [
    ...(visibleNodes.length < nodes.length ? [`${visibleNodes.length} of ${nodes.length} rows`] : []),
    ...memberStates.map((state) => `${getStateBadge(state, canvas).glyph} ${formatMemberState(state)}`),
    ...(hasCrashed ? ['(red if up)', `${symbols.network.replaced} stale`] : []),
    ...(healthStates.has('down') ? [`${symbols.network.down} down`] : []),
    ...(healthStates.has('paused') ? [`${symbols.network.paused} paused`] : []),
    '1-9 incarnation',
  ]
  return [
    ...Array.from({ length: blockHeight }, (_, line) =>
      rows
        .filter((_, index) => index % blockHeight === line)
        .join(' ')
        .trimEnd(),
    ),
    paint('quiet', Array(blocks).fill(axis).join(' ')),
    paint(
      'quiet',
      truncate(legend.join(legend.join('  ').length > width ? ' ' : '  '), width, symbols.ellipsis),
    ),
  ]
}

function renderRow(
  { subject, from, to, history, propagation }: MembershipChart,
  node: string,
  now: number,
  columns: number,
  style: RenderOptions,
): string {
  const entries = history.filter(({ observer }) => observer === node)
  const msPerColumn = (to - from) / columns
  let current = membershipEntryAt(entries, node, from)
  return Array.from({ length: columns }, (_, column) => {
    const start = from + column * msPerColumn
    if (start > now) return ' '
    const at = Math.min(now, start + msPerColumn)
    const health = healthAt(propagation, node, at)
    if (health !== 'up') return style.paint('quiet', style.symbols.network[health])
    const previous = current
    // Show a suspicion even if it's refuted within the same column.
    current =
      entries.findLast((entry) => entry.state !== 'alive' && start < entry.at && entry.at <= at) ??
      membershipEntryAt(entries, node, at)
    const isSubjectDown = healthAt(propagation, subject, at) === 'down'
    if (isSubjectDown && current?.state === 'alive')
      return style.paint('warn', style.symbols.network.replaced)
    if (isSubjectDown && current?.state === 'dropped')
      return style.paint('good', style.symbols.network.removed)
    return renderCell(current, previous, style)
  }).join('')
}

function renderCell(
  entry: MembershipEntry | undefined,
  previous: MembershipEntry | undefined,
  style: RenderOptions,
): string {
  if (entry === undefined) return ' '
  const { state, incarnation } = entry
  if (incarnation > (previous?.incarnation ?? 0)) return style.paint('fresh', String(incarnation).slice(-1))
  const { glyph, tone } = getStateBadge(state, style)
  return style.paint(tone, glyph)
}

function getStateBadge(state: string, { symbols }: RenderOptions): { glyph: string; tone: Tone } {
  if (state === 'alive') return { glyph: symbols.axis.horizontal, tone: 'good' }
  if (state === 'suspect') return { glyph: symbols.network.suspect, tone: 'warn' }
  return { glyph: symbols.network.removed, tone: 'bad' }
}
