import {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
} from '../../../grading/checks/membership.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { formatDuration, justify, truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { healthAt } from '../../models/cluster/propagation.ts'
import { getChartEnd, type RunChart } from '../../models/playback/run-chart.ts'

const states = ['alive', 'suspect', 'dropped']
/** Elsewhere on the screen, "dropped" describes a message. */
const formatState = (state: string) => (state === 'dropped' ? 'removed' : state)
/** Shown before the first change and after the last. */
const marginMs = 2000
const minBlockWidth = 24

/** One row per node, showing its view of `subject` over time. Undefined if no membership list was observed. */
export function createMembershipChart(
  network: NetworkView,
  subject: string,
  failedAt?: number,
): RunChart | undefined {
  const { propagation } = network
  const { nodes, end } = propagation
  const history = getMemberHistory(network, subject)
  if (history.length === 0) return undefined
  const changes = [...history.filter(({ at }) => at > 0), ...(propagation.health.get(subject) ?? [])].map(
    ({ at }) => at,
  )
  const times = changes.length === 0 ? [0, end] : [...changes, ...(failedAt === undefined ? [] : [failedAt])]
  const from = network.isLive ? 0 : Math.max(0, Math.min(...times) - marginMs)
  const to = network.isLive ? getChartEnd(network) : Math.min(end, Math.max(...times) + marginMs)
  const others = nodes.filter((node) => node !== subject)

  function renderRow(node: string, now: number, columns: number, style: RenderOptions): string {
    const entries = history.filter(({ observer }) => observer === node)
    const msPerColumn = (to - from) / columns
    let current = membershipEntryAt(entries, node, from)
    return Array.from({ length: columns }, (_, column) => {
      const start = from + column * msPerColumn
      if (start > now) return ' '
      const at = Math.min(now, start + msPerColumn)
      const health = healthAt(propagation, node, at)
      if (health !== 'up') return style.paint('bad', style.symbols.network[health])
      const previous = current
      // Show a suspicion even if it's refuted within the same column.
      current =
        entries.findLast((entry) => entry.state !== 'alive' && start < entry.at && entry.at <= at) ??
        membershipEntryAt(entries, node, at)
      return renderCell(current, previous, style)
    }).join('')
  }

  /** Splits the rows into side-by-side blocks if they don't fit the height. */
  function render(at: number, selected: string, canvas: Canvas): string[] {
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
        `${paint(node === selected ? 'selected' : 'strong', node.padStart(labelWidth))} ${renderRow(node, at, columns, canvas)}`,
    )
    const blockHeight = Math.ceil(rows.length / blocks)
    const axis =
      ' '.repeat(labelWidth + 1) +
      justify(formatDuration(from), formatDuration(to), columns, symbols.ellipsis)
    const healthStates = new Set([...propagation.health.values()].flat().map(({ state }) => state))
    const legend = [
      ...(visibleNodes.length < nodes.length ? [`${visibleNodes.length} of ${nodes.length} rows`] : []),
      ...states.map((state) => `${getStateBadge(state, canvas).glyph} ${formatState(state)}`),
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

  function summary(at: number): string {
    // The row of a node that is paused or down shows that instead of its view.
    const views = others
      .filter((node) => healthAt(propagation, node, at) === 'up')
      .map((node) => membershipEntryAt(history, node, at)?.state)
    const counts = states
      .filter((state) => views.includes(state))
      .map((state) => `${views.filter((view) => view === state).length} ${formatState(state)}`)
    return `${subject} as its running peers see it: ${counts.join(', ')}`
  }

  function listStates(node: string): [number, string][] {
    const entries = history.filter(({ observer }) => observer === node)
    const times = new Set([...entries, ...(propagation.health.get(node) ?? [])].map(({ at }) => at))
    return [...times]
      .sort((a, b) => a - b)
      .map((at): [number, string] => {
        const health = healthAt(propagation, node, at)
        return [at, health === 'up' ? (membershipEntryAt(entries, node, at)?.state ?? 'unknown') : health]
      })
      .filter(([, state], index, all) => state !== all[index - 1]?.[1])
  }

  return {
    subject,
    keyframes: [from, ...changes, to],
    summary,
    render,
    plot: () => ({
      kind: 'lanes',
      title: `Each node's view of ${subject}`,
      lanes: [subject, ...others].map((label) => ({ label, states: listStates(label) })),
    }),
    describeState: (at, node) => describeMembers(network, node, at),
  }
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

function describeMembers(network: NetworkView, node: string, at: number): string {
  const { propagation } = network
  if (healthAt(propagation, node, at) === 'down') return ''
  const entries = propagation.nodes.flatMap(
    (member) => membershipEntryAt(getMemberHistory(network, member), node, at) ?? [],
  )
  const changed = entries
    .filter(({ state, incarnation }) => state !== 'alive' || incarnation !== 0)
    .map(({ member, state, incarnation }) => `${member} ${state} (${incarnation})`)
  const rest = entries.length - changed.length
  return [...changed, ...(rest > 0 ? [`${rest} alive (0)`] : [])].join(', ')
}
