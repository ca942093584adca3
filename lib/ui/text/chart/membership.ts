import {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
} from '../../../grading/checks/membership.ts'
import type { NetworkView } from '../network/network.ts'
import { healthAt } from '../propagation/propagation.ts'
import type { Canvas, RenderOptions } from '../render-options.ts'
import { formatDuration, justify, truncate } from '../text.ts'
import type { RunChart } from './run-chart.ts'

const states = ['alive', 'suspect', 'dropped']
/** Shown before the first change and after the last. */
const marginMs = 2000
const narrowest = 24

/** A row for each node, with what its list says of the subject. Undefined if no list could be read. */
export function createMembershipChart(
  network: NetworkView,
  subject: string,
  wrongAt?: number,
): RunChart | undefined {
  const { propagation } = network
  const { nodes, end } = propagation
  const beliefs = getMemberHistory(network, subject)
  if (beliefs.length === 0) return undefined
  const changes = [...beliefs.filter(({ at }) => at > 0), ...(propagation.health.get(subject) ?? [])].map(
    ({ at }) => at,
  )
  const moments = changes.length === 0 ? [0, end] : [...changes, ...(wrongAt === undefined ? [] : [wrongAt])]
  const from = Math.max(0, Math.min(...moments) - marginMs)
  const to = Math.min(end, Math.max(...moments) + marginMs)
  const others = nodes.filter((node) => node !== subject)

  function row(node: string, now: number, columns: number, pen: RenderOptions): string {
    const own = beliefs.filter(({ observer }) => observer === node)
    const step = (to - from) / columns
    let shown = membershipEntryAt(own, node, from)
    return Array.from({ length: columns }, (_, column) => {
      const start = from + column * step
      if (start > now) return ' '
      const at = Math.min(now, start + step)
      const health = healthAt(propagation, node, at)
      if (health !== 'up') return pen.paint('bad', pen.symbols.network[health === 'down' ? 'down' : 'still'])
      const before = shown
      // A suspicion that's denied within one column still gets that column.
      shown =
        own.findLast((one) => one.state !== 'alive' && start < one.at && one.at <= at) ??
        membershipEntryAt(own, node, at)
      return cell(shown, before, pen)
    }).join('')
  }

  /** Rows stand in several blocks side by side if one is too tall. */
  function picture(at: number, selected: string, canvas: Canvas): string[] {
    const { width, height, paint, symbols } = canvas
    const room = height - 2
    if (room < 2 || width < narrowest) return []
    const blocks = Math.min(Math.ceil(nodes.length / room), Math.floor(width / narrowest))
    const places = blocks * room - 1
    const skipped = Math.max(0, others.indexOf(selected) + 1 - places)
    const shown = [subject, ...others.slice(skipped, skipped + places)]
    const label = Math.max(...nodes.map(({ length }) => length))
    const columns = Math.floor((width + 1) / blocks) - label - 2
    const rows = shown.map(
      (node) =>
        `${paint(node === selected ? 'selected' : 'strong', node.padStart(label))} ${row(node, at, columns, canvas)}`,
    )
    const tall = Math.ceil(rows.length / blocks)
    const axis =
      ' '.repeat(label + 1) + justify(formatDuration(from), formatDuration(to), columns, symbols.ellipsis)
    const healths = new Set([...propagation.health.values()].flat().map(({ state }) => state))
    const legend = [
      ...(shown.length < nodes.length ? [`${shown.length} of ${nodes.length} rows`] : []),
      ...states.map((state) => `${signOf(state, canvas)} ${state}`),
      ...(healths.has('down') ? [`${symbols.network.down} down`] : []),
      ...(healths.has('paused') ? [`${symbols.network.still} stalled`] : []),
      '1 new incarnation',
    ]
    return [
      ...Array.from({ length: tall }, (_, line) =>
        rows
          .filter((_, place) => place % tall === line)
          .join(' ')
          .trimEnd(),
      ),
      paint('quiet', Array(blocks).fill(axis).join(' ')),
      paint('quiet', truncate(legend.join('  '), width, symbols.ellipsis)),
    ]
  }

  function summary(at: number): string {
    const held = others
      .filter((node) => healthAt(propagation, node, at) !== 'down')
      .map((node) => membershipEntryAt(beliefs, node, at)?.state)
    const counts = states
      .filter((state) => held.includes(state))
      .map((state) => `${held.filter((one) => one === state).length} ${state}`)
    return `views of ${subject}: ${counts.join(', ')}`
  }

  return {
    subject,
    keyframes: [from, ...changes, to],
    summary,
    render: picture,
    describeState: (at, node) => listOf(network, node, at),
  }
}

function cell(
  belief: MembershipEntry | undefined,
  before: MembershipEntry | undefined,
  pen: RenderOptions,
): string {
  if (belief === undefined) return ' '
  const { state, incarnation } = belief
  if (incarnation > (before?.incarnation ?? 0)) return pen.paint('fresh', String(incarnation).slice(-1))
  return pen.paint(state === 'alive' ? 'good' : state === 'suspect' ? 'warn' : 'bad', signOf(state, pen))
}

function signOf(state: string, { symbols }: RenderOptions): string {
  return state === 'alive'
    ? symbols.axis.horizontal
    : state === 'suspect'
      ? (symbols.shades[1] ?? '')
      : symbols.empty
}

function listOf(network: NetworkView, node: string, at: number): string {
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
